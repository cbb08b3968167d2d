using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Membership;
using Praetor.Certificates.Trust;
using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.Model.Machines;
using Praetor.Model.Membership;
using Praetor.Platform.Storage;
using Praetor.RestClient.Agents;

namespace Praetor.Machines;

/// <summary>
/// Finds out which CA each server uses, by a TLS handshake. That needs neither gossip nor a token, so it also works on
/// a node that has missed a rotation.
/// </summary>
/// <param name="trusted">The certificates that this node trusts.</param>
/// <param name="wanted">The certificate of the CA that the servers should use.</param>
internal sealed class ServerProbes(AgentConfig config, IReadOnlyList<string> trusted, string wanted)
{
    /// <summary>Lists the servers in gossip, in <c>retry_join</c> and in the agent's saved addresses.</summary>
    public static IEnumerable<(string Name, IPEndPoint Address)> ListServers(
        AgentConfig config,
        IReadOnlyList<AgentMember>? members
    )
    {
        var gossiped =
            from member in members ?? []
            where member.Tags?.GetValueOrDefault("role") == MemberRoles.Server
            select (member.Name, Text: member.Addr, Port: member.Tags?.GetValueOrDefault("port"));
        var known = new KnownServers(
            new FileDisk(config.Node.DataDirectory),
            TimeProvider.System,
            NullLogger<KnownServers>.Instance
        );
        var saved = known.AddTo(config).Join.RetryJoin.Select(static it => (Name: "", Text: it, Port: (string?)null));
        var servers =
            from it in gossiped.Concat(saved)
            let address = ParseAddress(it.Text, it.Port, config.Ports.Server)
            where address is not null
            select (Name: it.Name.Length > 0 ? it.Name : $"{address}", Address: address);
        return servers.DistinctBy(static it => it.Address);
    }

    /// <param name="members">Null if the agent does not respond. The saved addresses are probed in any case.</param>
    public async Task<IReadOnlyList<ProbedServer>> ProbeAllAsync(
        IReadOnlyList<AgentMember>? members,
        CancellationToken cancellationToken
    )
    {
        return await Task.WhenAll(
            ListServers(config, members)
                .Select(async it => new ProbedServer(it.Name, await ProbeAsync(it.Address, cancellationToken)))
        );
    }

    public Task<ServerCA> ProbeOwnAsync(CancellationToken cancellationToken) =>
        ProbeAsync(new IPEndPoint(config.Addresses.Advertise, config.Ports.Server), cancellationToken);

    /// <summary>The port in a saved address is the gossip port, so the agent's own <c>ports.server</c> replaces it.</summary>
    private static IPEndPoint? ParseAddress(string text, string? port, int ownPort) =>
        IPText.TryParseEndPoint(text, out var point)
            ? new IPEndPoint(point.Address, ushort.TryParse(port, out var number) ? number : ownPort)
            : null;

    private async Task<ServerCA> ProbeAsync(IPEndPoint address, CancellationToken cancellationToken)
    {
        if (await IsSignedAsync([wanted]))
        {
            return ServerCA.Wanted;
        }

        return await IsSignedAsync(trusted.Where(it => it != wanted)) ? ServerCA.Other : ServerCA.Unknown;

        async Task<bool> IsSignedAsync(IEnumerable<string> pems) =>
            CertificateTrust.FromPem(string.Concat(pems)) is { } trust
            && await PinnedServer
                .LinkTo(config.Node.Datacenter, address, trust, static _ => { })
                .CallAsync(MachineMethods.CACertificates, new(), cancellationToken)
                is { Error: null };
    }
}
