using System.Net;
using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>
/// Saves the servers' gossip addresses in the data directory, so that the agent can start after all servers in
/// <c>retry_join</c> are gone. Serf's snapshot does not say which members are servers, and an <c>auto_encrypt</c>
/// client needs a server before it gossips.
/// </summary>
public sealed partial class KnownServers(IDisk disk, TimeProvider time, ILogger<KnownServers> logger)
{
    private const string FileName = "known-servers";

    // More servers than a cluster has. Each dead address can delay a start by one connection timeout.
    private const int CountMax = 16;
    private const int LineLengthMax = 64;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>Adds the saved servers to <c>retry_join</c>, if the configuration enables that.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public AgentConfig AddTo(AgentConfig config)
    {
        if (
            !config.Machines.RemembersServers
            || ReplacedFile.ReadText(disk, FileName, CountMax * LineLengthMax) is not { } text
        )
        {
            return config;
        }

        var known = text.Split('\n').Where(static line => IPText.TryParseEndPoint(line, out _));
        return config with
        {
            Join = config.Join with { RetryJoin = [.. config.Join.RetryJoin.Union(known, StringComparer.Ordinal)] },
        };
    }

    /// <summary>Replaces the saved servers of an agent that is not running.</summary>
    internal static ValueTask SaveAsync(IDisk disk, IEnumerable<string> addresses) =>
        ReplacedFile.WriteAsync(disk, FileName, Encoding.UTF8.GetBytes(string.Join('\n', addresses.Take(CountMax))));

    /// <summary>Rewrites the file whenever the servers change, until the agent stops.</summary>
    public async Task RunAsync(GossipPool lan, CancellationToken stopping)
    {
        var written = "";
        while (true)
        {
            await Task.Delay(Interval, time, stopping);
            var lines =
                from member in lan.View.Members
                where member.Status is MemberStatus.Alive or MemberStatus.Failed
                where ServerMember.From(member.Name, member.Address, member.Tags) is not null
                orderby member.Status != MemberStatus.Alive
                select $"{new IPEndPoint(member.Address, member.Port)}\n";
            if (string.Concat(lines.Take(CountMax)) is { Length: > 0 } text && text != written)
            {
                try
                {
                    await ReplacedFile.WriteAsync(disk, FileName, Encoding.UTF8.GetBytes(text));
                    written = text;
                }
                catch (StorageException failure)
                {
                    LogNotWritten(logger, failure.Message);
                }
            }
        }
    }

    [LoggerMessage(LogLevel.Warning, "could not write the addresses of the servers, will retry: error={Error}")]
    private static partial void LogNotWritten(ILogger logger, string error);
}
