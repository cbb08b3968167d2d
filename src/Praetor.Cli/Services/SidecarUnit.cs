using System.Net;
using System.Net.Sockets;
using Praetor.Cli.Hosts;
using Praetor.Cli.Running;

namespace Praetor.Cli.Services;

/// <summary>The instance of deploy/systemd/consul-sidecar@.service for one service, with its token file.</summary>
internal sealed class SidecarUnit(HostSystem host, string id)
{
    private static readonly string[] UnitRoots = ["/etc", "/lib", "/usr/lib"];

    public string Name => $"consul-sidecar@{id}";

    public string TokenFile => $"/etc/consul-proxy/{id}.token";

    /// <summary>The token file exists as long as the unit may run. Without ACLs, the file is an empty line.</summary>
    public bool Exists => host.Exists(TokenFile);

    /// <summary>Finds what would keep the sidecar from running, before anything is changed.</summary>
    /// <exception cref="CommandException">The sidecar could not run.</exception>
    public void Verify(IEnumerable<NewService.Upstream> upstreams)
    {
        if (!host.HasSystemd || !UnitRoots.Any(root => host.Exists($"{root}/systemd/system/consul-sidecar@.service")))
        {
            throw new CommandException(
                "-mesh needs systemd, and the unit consul-sidecar@.service from Praetor's package. On other hosts, use `praetor services register` and `praetor connect proxy`."
            );
        }

        host.RequireRoot("start a sidecar");

        // The sidecar's health check would pass although the sidecar cannot listen for this upstream.
        foreach (var upstream in upstreams)
        {
            try
            {
                using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                socket.Bind(new IPEndPoint(IPAddress.Loopback, upstream.Port));
            }
            catch (SocketException failure)
            {
                throw new CommandException(
                    $"The sidecar cannot listen on port {upstream.Port} for {upstream.Service}: {failure.Message}. Choose another port."
                );
            }
        }
    }

    public Task StartAsync(string token)
    {
        host.WriteSecret(TokenFile, $"{token}\n");
        return host.SystemctlAsync("enable", "--now", Name);
    }

    public async Task RemoveAsync()
    {
        if (Exists)
        {
            await host.SystemctlAsync("disable", "--now", Name);
            host.Write(TokenFile, text: null);
        }
    }
}
