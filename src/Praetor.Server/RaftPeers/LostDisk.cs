using System.Net;
using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Notices that this server has bootstrapped a cluster only because it has lost its disk: it is its cluster's only Raft
/// peer, a leader at one of its join addresses contacts it as a peer, and neither cluster is a copy of the other. The
/// server then rejects writes until an operator acts. See docs/decisions/0022-a-raft-cluster-id.md. Thread-safe.
/// </summary>
internal sealed partial class LostDisk(ServerCore core, string raftDirectory)
{
    // The file has one Raft address.
    private const int FileBytesMax = 1024;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);

    // The leader contacts this server several times a second, and resolving the join addresses can call a cloud's API.
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan VerdictPause = TimeSpan.FromSeconds(30);

    private readonly string _path = $"{raftDirectory}/lost-disk";
    private readonly ILogger _logger = core.Logger<LostDisk>();

    // The address of the other cluster's leader, or null.
    private volatile string? _leader;

    public bool IsLost => _leader is not null;

    /// <summary>The error for writes, restores and consistent reads while <see cref="IsLost"/> is true.</summary>
    public RpcError Rejection => new(RpcErrorCode.Unavailable, $"{Finding.Problem}. {Finding.Remedy}");

    /// <summary>What <c>praetor status</c> reports while <see cref="IsLost"/> is true.</summary>
    public Finding Finding =>
        new()
        {
            Severity = HealthStatus.Critical,
            Kind = FindingKinds.TwoClusters,
            Problem =
                $"Server {core.Settings.NodeName} rejects writes, because it has started a new cluster with an "
                + $"empty disk, although it is a Raft peer of the cluster of {_leader}",
            Remedy =
                "Stop this server, mount its volume or move its data directory away, and start it again. "
                + "Follow \"A server has started a cluster with an empty disk\" in docs/howto/recover-a-cluster.md",
        };

    /// <summary>Reads the verdict from before a restart. Call it before the server accepts requests.</summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public void Load() => _leader = ReplacedFile.ReadText(core.Seams.Disk, _path, FileBytesMax)?.Trim();

    public async Task RunAsync(CancellationToken stopping)
    {
        if (!IsLost && core.Seams.ResolveJoinAddresses is { } resolve)
        {
            _leader = await WaitForOwnLeaderAsync(resolve, stopping);
            await SaveAsync(stopping);
        }

        if (IsLost)
        {
            LogLost(_logger, Rejection.Text);
        }
    }

    private async Task<string> WaitForOwnLeaderAsync(
        Func<CancellationToken, Task<IReadOnlyList<IPAddress>>> resolve,
        CancellationToken stopping
    )
    {
        while (true)
        {
            var leader = await core.Raft.WaitForRejectedLeaderAsync(stopping);
            var isSuspect =
                core.Raft.View.Configuration.Servers is [var only]
                && only.Id == core.LocalId
                && IPText.TryParseEndPoint(leader.Address, out var endpoint)
                && (await resolve(stopping)).Contains(endpoint.Address);
            var isCopy = isSuspect ? await CompareOriginsAsync(leader, stopping) : null;
            if (isCopy == false)
            {
                return leader.Address;
            }

            await Task.Delay(isSuspect && isCopy is null ? RetryPause : VerdictPause, core.Time, stopping);
        }
    }

    /// <summary>Returns whether one cluster is a copy of the other, or null if that is not known yet.</summary>
    private async ValueTask<bool?> CompareOriginsAsync(RaftServer leader, CancellationToken stopping)
    {
        // Until a restarted server has applied its log, its state may lack the CA.
        if (!core.Raft.ServesNewest)
        {
            return null;
        }

        var request = new DCSpecificRequest { Datacenter = core.Settings.Datacenter, AllowStale = true };
        var roots = await CallDeadline.RunAsync(
            ended => core.Seams.Remote.CallAsync(core.Directory.ChooseAddress(leader), CAMethods.Roots, request, ended),
            CallTimeout,
            core.Time,
            stopping
        );
        var own = ClusterOrigin.Read(core.Store.View().CARoots(null));
        return ClusterOrigin.Read(roots) is { } other ? ClusterOrigin.AreSame(own, other) : null;
    }

    private async Task SaveAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                await ReplacedFile.WriteAsync(core.Seams.Disk, _path, Encoding.UTF8.GetBytes($"{_leader}\n"));
                return;
            }
            catch (StorageException failure)
            {
                LogNotSaved(_logger, failure.Message);
                await Task.Delay(VerdictPause, core.Time, stopping);
            }
        }
    }

    [LoggerMessage(LogLevel.Error, "{Advice}")]
    private static partial void LogLost(ILogger logger, string advice);

    [LoggerMessage(
        LogLevel.Error,
        "This server has lost its disk and rejects writes, but could not save that fact, will retry: {Error}"
    )]
    private static partial void LogNotSaved(ILogger logger, string error);
}
