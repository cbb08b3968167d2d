using System.Net;
using System.Net.Sockets;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;
using Praetor.Sockets;

namespace Praetor.Cli.Services;

/// <summary>The systemd unit (deploy/systemd) of one sidecar or gateway, with its token file.</summary>
internal sealed class ProxyUnit(HostSystem host, SetupKind kind, string id)
{
    /// <summary>The proxy's user is mesh-ID or gate-ID, and systemd allows 31 characters.</summary>
    public const int IdLengthMax = 26;

    private static readonly string[] UnitRoots = ["/etc", "/lib", "/usr/lib"];

    public string Name => $"consul-{kind.Proxy}@{id}";

    public string TokenFile => $"/etc/consul-proxy/{id}.token";

    /// <summary>The token file exists as long as the unit may run. Without ACLs, the file is an empty line.</summary>
    public bool Exists => host.Exists(TokenFile);

    /// <summary>Finds what would keep the proxy from running, before anything is changed.</summary>
    /// <exception cref="CommandException">The proxy could not run.</exception>
    public void Verify(IEnumerable<IPEndPoint> addresses)
    {
        var template = $"consul-{kind.Proxy}@.service";
        if (!host.HasSystemd || !UnitRoots.Any(root => host.Exists($"{root}/systemd/system/{template}")))
        {
            throw new CommandException(
                $"A {kind.Proxy} needs systemd, and the unit {template} from Praetor's package. On other hosts, use `praetor services register` and `praetor connect proxy`."
            );
        }

        host.RequireRoot($"set up a {kind.Proxy}");

        // The proxy's health check would pass although another program has one of these ports.
        foreach (var address in addresses)
        {
            try
            {
                ListenSockets.Bind(address, SocketType.Stream).Dispose();
            }
            catch (SocketException failure)
            {
                throw new CommandException(
                    $"The {kind.Proxy} cannot listen on port {address.Port}: {failure.Message}. Choose another port."
                );
            }
        }
    }

    /// <summary>False after a setup that was killed before it had started the proxy.</summary>
    public async Task<bool> IsEnabledAsync() =>
        Exists && (await host.RunAsync(["systemctl", "is-enabled", Name])).Fault is null;

    public Task StartAsync(string token)
    {
        host.WriteSecret(TokenFile, $"{token}\n");
        return host.SystemctlAsync("enable", "--now", Name);
    }

    /// <summary>systemd copies the token file only when the unit starts.</summary>
    /// <exception cref="CommandException">The file cannot be written, or the unit does not restart.</exception>
    public Task ReplaceTokenAsync(string token)
    {
        try
        {
            host.WriteSecret(TokenFile, $"{token}\n");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Error writing the token file: {failure.Message}");
        }

        return host.SystemctlAsync("restart", Name);
    }

    public async Task RemoveAsync()
    {
        if (!Exists)
        {
            return;
        }

        await host.SystemctlAsync("disable", "--now", Name);
        try
        {
            host.Write(TokenFile, text: null);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException($"Error deleting the token file: {failure.Message}");
        }
    }
}
