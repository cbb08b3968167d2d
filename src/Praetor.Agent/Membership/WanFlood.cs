using System.Globalization;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>
/// Joins the servers of this datacenter to the WAN pool, so that an operator needs to join only one of them. It
/// compares the two pools whenever the LAN members change, and once a minute.
/// </summary>
/// <param name="datacenter">This datacenter.</param>
/// <param name="time">The clock for the interval.</param>
/// <param name="logger">For the attempts.</param>
public sealed partial class WanFlood(
    GossipPool lan,
    GossipPool wan,
    string datacenter,
    TimeProvider time,
    ILogger<WanFlood> logger
)
{
    /// <summary>Consul floods the WAN pool at the same interval.</summary>
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(60);

    private readonly WakeSignal _changed = new(time);

    /// <summary>Called when the members of the LAN pool change. Thread-safe and non-blocking.</summary>
    public void MembersChanged() => _changed.Raise();

    /// <summary>Joins the missing servers until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            foreach (var server in Missing())
            {
                await JoinAsync(server, stopping);
            }

            await _changed.WaitAsync(Every, stopping);
        }
    }

    private IEnumerable<SerfMember> Missing()
    {
        var known = wan.View;
        return lan.View.Members.Where(member =>
            member.Status == MemberStatus.Alive
            && member.Name != lan.Name
            && member.Tags.GetValueOrDefault("role") == MemberRoles.Server
            && member.Tags.GetValueOrDefault("dc") == datacenter
            && known.Find($"{member.Name}.{datacenter}") is not { Status: MemberStatus.Alive }
        );
    }

    private async ValueTask JoinAsync(SerfMember server, CancellationToken stopping)
    {
        if (
            !ushort.TryParse(
                server.Tags.GetValueOrDefault("wan_join_port"),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var port
            )
        )
        {
            // A server without this tag is not in the WAN pool.
            return;
        }

        var address = new System.Net.IPEndPoint(server.Address, port).ToString();
        var result = await wan.JoinAsync([address], ignoresOldEvents: true, stopping);
        if (result.Joined > 0)
        {
            LogJoined(logger, server.Name, address);
        }
        else
        {
            LogNotJoined(logger, server.Name, string.Join("; ", result.Errors));
        }
    }

    [LoggerMessage(
        LogLevel.Debug,
        "Successfully performed flood-join for server at address: server={Server} address={Address}"
    )]
    private static partial void LogJoined(ILogger logger, string server, string address);

    [LoggerMessage(
        LogLevel.Debug,
        "Failed to flood-join server at address, will try again: server={Server} error={Errors}"
    )]
    private static partial void LogNotJoined(ILogger logger, string server, string errors);
}
