using System.Globalization;
using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Agent.AutoConfig;
using Praetor.Configuration;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Model.Membership;
using Praetor.Platform.Files;
using Praetor.Platform.Network;
using Praetor.Platform.Tls;
using Praetor.Rpc.Pool;
using Praetor.ServerCalls;

namespace Praetor.Composition;

/// <summary>
/// Connects the <see cref="Enrollment"/> of a client agent to the network, its files and its certificates.
/// </summary>
internal sealed class NodeEnrollment(AgentConfig config, AgentCertificates certificates)
{
    private const string TokenVariable = "CONSUL_INTRO_TOKEN";

    private readonly ServerDialer _dialer = new(
        new ServerPortTls(certificates, config.Node).Current,
        TimeProvider.System,
        config.Addresses.Bind
    );

    private string GivenToken =>
        Environment.GetEnvironmentVariable(TokenVariable) is { Length: > 0 } set ? set : config.AutoConfig.IntroToken;

    /// <summary>Returns null unless <c>auto_config</c> or <c>auto_encrypt.tls</c> is enabled.</summary>
    /// <exception cref="StartException"><c>auto_config</c> is enabled without an intro token.</exception>
    public Enrollment? Create(IDisk disk, ILoggerFactory loggers)
    {
        if (config.AutoConfig is { Enabled: true, IntroTokenFile: "" } && GivenToken.Length == 0)
        {
            throw new StartException(
                $"One of auto_config.intro_token, auto_config.intro_token_file or the {TokenVariable} environment variable must be set to enable auto_config"
            );
        }

        var seams = new EnrollmentSeams
        {
            Servers = ServersAsync,
            IntroToken = IntroToken,
            Use = certificates.Current.Mesh.Use,
            Disk = disk,
            Certificates = new X509Issuer(),
            Time = TimeProvider.System,
            Jitter = new Jitter(new Random()),
            Loggers = loggers,
        };
        return config.AutoConfig.Enabled || config.AutoEncrypt.Tls ? new Enrollment(config, seams) : null;
    }

    private string IntroToken() =>
        GivenToken is { Length: > 0 } given
            ? given
            : new ConfigFiles().Read(config.AutoConfig.IntroTokenFile, out var reason)?.Trim()
                ?? throw new IOException($"Failed to read intro token from file: {reason}");

    /// <summary>Returns links to the servers in random order. Fails only if no entry can be resolved.</summary>
    public async Task<IReadOnlyList<IServerLink>> ServersAsync(CancellationToken cancellationToken)
    {
        var (found, fault) = (new List<IPEndPoint>(), "retry_join names no server");
        var entries = new Queue<string>(
            config.AutoConfig.Enabled ? config.AutoConfig.ServerAddresses : config.Join.RetryJoin
        );
        while (entries.TryDequeue(out var entry))
        {
            try
            {
                if (entry.Contains("provider=", StringComparison.Ordinal))
                {
                    (await JoinDiscovery.FindAsync(entry, cancellationToken)).ToList().ForEach(entries.Enqueue);
                }
                else
                {
                    found.AddRange(await ResolveAsync(entry, cancellationToken));
                }
            }
            catch (Exception failure) when (failure is IOException or TransportException)
            {
                fault = failure.Message;
            }
        }

        return found.Count > 0 ? [.. found.Distinct().Shuffle().Select(LinkTo)] : throw new IOException(fault);
    }

    /// <summary>
    /// Resolves a server's address. A port in <c>retry_join</c> is a gossip port, so the agent's own
    /// <c>ports.server</c> replaces it, as in Consul.
    /// </summary>
    private async Task<IEnumerable<IPEndPoint>> ResolveAsync(string entry, CancellationToken cancellationToken)
    {
        var (host, port) =
            IPText.TryParseEndPoint(entry, out var point) ? (point.Address.ToString(), point.Port)
            : entry.Split(':') is [var name, var text]
            && ushort.TryParse(text, CultureInfo.InvariantCulture, out var number)
                ? (name, number)
            : (entry, 0);
        port = port > 0 && config.AutoConfig.Enabled ? port : config.Ports.Server;
        var addresses = IPText.TryParseHost(host, out var address)
            ? [address]
            : await new SystemResolver().ResolveAsync(host, cancellationToken);
        return addresses.Select(it => new IPEndPoint(it, port));
    }

    private FirstCallLink LinkTo(IPEndPoint address) =>
        new(
            _dialer,
            new ServerAddress("", config.Node.Datacenter, address.ToString(), UsesTls: true),
            TimeProvider.System
        );
}
