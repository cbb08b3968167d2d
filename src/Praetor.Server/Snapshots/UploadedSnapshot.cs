using Praetor.Consensus.Driver;
using Praetor.Model.Versions;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.Snapshots;

/// <summary>The state of one restore on the leader's disk, which is validated and amended before Raft gets it.</summary>
/// <remarks>
/// The surviving records become a part of the snapshot. If the leader wrote them after the restore, paused backups and
/// revoked tokens would work in between, and for ever if the leader failed at that moment.
/// </remarks>
internal sealed class UploadedSnapshot(RaftNode raft, StateStore live) : IDisposable
{
    private StateStore _trial = new();

    public StateUpload Upload { get; private set; } = raft.BeginRestore();

    /// <summary>The trust domain of the loaded state. It is empty if the snapshot has no CA.</summary>
    public string TrustDomain => _trial.View().CARoots(null).TrustDomain;

    /// <summary>The loaded state. Do not keep it, because a server has memory for only two states.</summary>
    public StateView View() => _trial.View();

    /// <summary>The level that the snapshot stores, and the lowest level that has its features.</summary>
    public (FeatureLevel Stored, FeatureLevel Used) FindVersions() =>
        (_trial.View().ClusterVersion.Level, VersionObstacles.FindUsedLevel(_trial.View()));

    /// <summary>Loads the upload into a trial store, because an unreadable record would crash every server.</summary>
    /// <returns>False if the state is too large.</returns>
    public bool TryLoad(long bytesMax)
    {
        using var state = Upload.OpenWritten();
        return StateArchive.Restore(_trial, state, bytesMax, live);
    }

    /// <summary>Replaces <see cref="Upload"/> if the <see cref="RestoreRules"/> change the loaded state.</summary>
    public async Task KeepSurvivorsAsync(bool hasUsableRecoveryKey)
    {
        live.RestoringBytes = _trial.Bytes;
        try
        {
            if (RestoreRules.Apply(_trial, live.View(), hasUsableRecoveryKey))
            {
                var original = Upload;
                Upload = raft.BeginRestore();
                original.Dispose();
                foreach (var record in _trial.View().EncodeRecords(_trial.SavedAt))
                {
                    await Upload.State.WriteAsync(record, CancellationToken.None);
                }
            }
        }
        finally
        {
            // Raft loads the state again, and a server has memory for only two states.
            _trial = new();
            live.RestoringBytes = 0;
        }
    }

    public void Dispose() => Upload.Dispose();
}
