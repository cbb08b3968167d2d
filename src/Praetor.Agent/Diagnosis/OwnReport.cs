using System.Net;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Creates this agent's <see cref="AgentReport"/>. The caller must check the permissions. Thread-safe.
/// </summary>
/// <param name="readMachine">
/// Reports the disk, the certificates and the settings. The executable passes <c>HostReport.Read</c>.
/// </param>
public sealed class OwnReport(GossipPool pool, Func<AgentReport> readMachine, TimeProvider time)
{
    /// <summary>
    /// Shown as the subject of a certificate of <c>auto_encrypt</c> or <c>auto_config</c>, which is in no file.
    /// </summary>
    public const string IssuedSubject = "issued by the servers";

    /// <summary>Counts as a missing setting if a server has no token that may write its own node.</summary>
    internal const string AgentTokenSetting = "acl.tokens.agent";

    // A cluster has up to seven voters and some read replicas. Further members that claim to be servers are ignored.
    private const int ServersMax = 16;

    // A report holds two sockets for each server, for up to three seconds. Further requests are rejected.
    private const int RunningMax = 8;

    private int _running;

    /// <summary>The WAN pool of a server; null if this agent has none.</summary>
    public GossipPool? Wan { get; init; }

    /// <summary>Returns null until the agent has started.</summary>
    public Func<LocalAgent?> Agent { get; init; } = static () => null;

    /// <summary>Creates the report, and tests the ports of the live servers and of the requesting member.</summary>
    public async ValueTask<RpcResult<AgentReport>> MakeAsync(string requester, CancellationToken cancellationToken)
    {
        try
        {
            if (Interlocked.Increment(ref _running) > RunningMax)
            {
                return new RpcError(RpcErrorCode.RateLimited, "too many reports are being made; try again");
            }

            var began = time.GetUtcNow();
            var trials = Servers()
                .Select(static it => it.Member)
                .Concat(pool.View.Find(requester) is { } member ? [member] : [])
                .DistinctBy(static it => it.Name)
                .Where(it => it.Name != pool.Name && (it.Status == MemberStatus.Alive || it.Name == requester))
                .SelectMany(it => StartTrials(it, cancellationToken));
            var closed = Task.WhenAll(trials);
            var copied = Task.WhenAll(Servers().Select(it => FindCopyAsync(it.Server, cancellationToken)));
            var lacksToken = Agent() is { Config.Node.Server: true } agent
                ? OwnProblems.LacksAgentTokenAsync(agent, cancellationToken)
                : Task.FromResult(false);
            await Task.WhenAll(closed, copied, lacksToken);
            var host = readMachine();
            return host with
            {
                MissingSettings = await lacksToken
                    ? [.. host.MissingSettings ?? [], AgentTokenSetting]
                    : host.MissingSettings,
                Began = GoTime.From(began),
                Ended = GoTime.From(time.GetUtcNow()),
                ClosedPorts = [.. (await closed).OfType<ClosedPort>()],
                CopiedServers = [.. (await copied).OfType<CopiedServer>()],
            };
        }
        finally
        {
            Interlocked.Decrement(ref _running);
        }
    }

    /// <summary>The members that are servers and have not left.</summary>
    internal IEnumerable<(SerfMember Member, ServerMember Server)> Servers() =>
        (
            from member in pool.View.Members
            where member.Status is MemberStatus.Alive or MemberStatus.Failed
            let server = ServerMember.From(member.Name, member.Address, member.Tags)
            where server is not null
            orderby member.Status
            select (member, server)
        ).Take(ServersMax);

    /// <summary>
    /// After a split brain, the two sides may have removed each other from the LAN pool, and meet only in the WAN pool.
    /// </summary>
    private async Task<CopiedServer?> FindCopyAsync(ServerMember server, CancellationToken cancellationToken)
    {
        var addresses = await BothAddressesAsync(pool, server.Name, cancellationToken);
        if (addresses is null && Wan is not null)
        {
            addresses = await BothAddressesAsync(Wan, $"{server.Name}.{server.Address.Datacenter}", cancellationToken);
        }

        return addresses is null ? null : new CopiedServer { Node = server.Name, Addresses = addresses };
    }

    /// <summary>The two addresses at which agents with this name are running; null if there is at most one.</summary>
    /// <remarks>
    /// Gossip also sees two addresses for a server that has moved, so both must accept a connection. A ping would make
    /// the copy believe that the pool has accepted it.
    /// </remarks>
    private static async Task<string?> BothAddressesAsync(
        GossipPool gossip,
        string name,
        CancellationToken cancellationToken
    )
    {
        var view = gossip.View;
        if (
            !view.SecondAddresses.TryGetValue(name, out var second)
            || view.Find(name) is not { } first
            || view.Members.Any(it =>
                it.Status == MemberStatus.Alive && it.Address.Equals(second.Address) && it.Port == second.Port
            )
        )
        {
            return null;
        }

        IPEndPoint[] addresses = [new(first.Address, first.Port), second.ToEndPoint()];
        var areOpen = await Task.WhenAll(addresses.Select(it => gossip.Trials.ConnectsAsync(it, cancellationToken)));
        return areOpen is [true, true]
            ? string.Join(" and ", addresses.Select(static it => $"{it}").Order(StringComparer.Ordinal))
            : null;
    }

    private IEnumerable<Task<ClosedPort?>> StartTrials(SerfMember member, CancellationToken cancellationToken)
    {
        var gossip = new IPEndPoint(member.Address, member.Port);
        yield return UnlessAsync(
            pool.Trials.RespondsToPingAsync(member.Name, gossip, cancellationToken),
            $"{gossip}/udp"
        );
        yield return UnlessAsync(pool.Trials.ConnectsAsync(gossip, cancellationToken), $"{gossip}/tcp");
        if (ServerMember.From(member.Name, member.Address, member.Tags)?.Address.Address is { } port)
        {
            yield return UnlessAsync(
                pool.Trials.ConnectsAsync(IPText.ParseEndPoint(port), cancellationToken),
                $"{port}/tcp"
            );
        }

        async Task<ClosedPort?> UnlessAsync(Task<bool> isOpen, string address) =>
            await isOpen ? null : new ClosedPort { Node = member.Name, Address = address };
    }
}
