using Praetor.Acl.Tokens;
using Praetor.Consensus.Driver;
using Praetor.Model.Acl;
using Praetor.Server.Acl.Objects;
using Praetor.State;

namespace Praetor.Server.Acl.Resolution;

/// <summary>This server's state, as the <see cref="TokenResolver"/> reads it.</summary>
internal sealed class AclState(
    StateStore store,
    RaftNode raft,
    NewTokenWait newTokens,
    UnappliedChanges unapplied,
    ServerSettings settings,
    TimeProvider time
) : IAclState
{
    // A new leader is ready after a few writes.
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(5);

    public (long Epoch, ulong Index) Version => store.AclVersion;

    public IAclView UnconfirmedView => new AclView(store.View(), unapplied, settings);

    public bool IsUnchangedSince(string secret, (long Epoch, ulong Index) version)
    {
        var view = store.View();
        return view.Version.Epoch == version.Epoch
            && view.AclRolesIndex <= version.Index
            && view.AclPoliciesIndex <= version.Index
            && view.AclTokenBySecret(secret)?.ModifyIndex <= version.Index;
    }

    public async ValueTask<IAclView> ViewAsync(CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        while (IsLeaderStarting() && time.GetElapsedTime(began) < settings.RpcHoldTimeout)
        {
            await Task.Delay(RetryInterval, time, cancellationToken);
        }

        return UnconfirmedView;
    }

    public ValueTask AwaitTokenAsync(string secret, CancellationToken cancellationToken)
    {
        var view = UnconfirmedView;
        return view.HasAllTokens && view.Token(secret) is null && !raft.View.IsLeader
            ? newTokens.WaitAsync(secret, cancellationToken)
            : ValueTask.CompletedTask;
    }

    // Whether this server is a leader that is still initializing. Scripts use the token in
    // acl.tokens.initial_management as soon as there is a leader, possibly before the token exists.
    private bool IsLeaderStarting() =>
        raft.ServesNewest ? settings.IsPrimary && !AclInitialisation.IsDone(store.View()) : raft.View.IsLeader;

    private sealed class AclView(StateView view, UnappliedChanges unapplied, ServerSettings settings) : IAclView
    {
        public bool HasAllTokens =>
            settings.IsPrimary || (settings.Acl.EnableTokenReplication && AclInitialisation.IsDone(view));

        public bool HasAllRoles => settings.IsPrimary || view.AclRolesIndex > 0;

        public bool HasAllPolicies => settings.IsPrimary || AclInitialisation.HasCopiedPolicies(view);

        public bool AwaitsBootstrap => settings.IsPrimary && view.AclBootstrapIndex == 0;

        public string ServerSecret => view.ServerSecret;

        public bool IsOutdated(AclToken token) => unapplied.Affect(token, view);

        // After token replication is turned off, nothing updates or deletes the copies that are left in the state.
        public AclToken? Token(string secret) => settings.HasLocalTokens ? view.AclTokenBySecret(secret) : null;

        public AclRole? Role(string id) => view.AclRoleById(id);

        public AclPolicy? Policy(string id) => view.AclPolicyById(id);
    }
}
