using Praetor.Model.Acl;

namespace Praetor.Acl.Tokens;

/// <summary>
/// Thread-safe access to a server's tokens, roles and policies. This project may not reference the state store
/// directly.
/// </summary>
public interface IAclState
{
    /// <summary>
    /// Differs after each change of a token, role or policy. Read for every request; allocates nothing.
    /// </summary>
    (long Epoch, ulong Index) Version { get; }

    /// <summary>
    /// Whether the state has the token, and neither it nor any role or policy was written after a
    /// <see cref="Version"/>.
    /// </summary>
    bool IsUnchangedSince(string secret, (long Epoch, ulong Index) version);

    /// <summary>
    /// The state as it is now, even if a new leader has not applied its log. Not for decisions on permissions.
    /// </summary>
    IAclView UnconfirmedView { get; }

    /// <summary>The state as it is now. Waits while a new leader applies its log and writes the first tokens.</summary>
    ValueTask<IAclView> ViewAsync(CancellationToken cancellationToken);

    /// <summary>Waits, for a limited time, while the leader has a token that this server has not applied yet.</summary>
    ValueTask AwaitTokenAsync(string secret, CancellationToken cancellationToken);
}

/// <summary>One version of an <see cref="IAclState"/>.</summary>
public interface IAclView
{
    /// <summary>
    /// Whether a failed lookup proves that the token does not exist. False in a secondary datacenter that has not
    /// replicated tokens.
    /// </summary>
    bool HasAllTokens { get; }

    /// <summary>False in a secondary datacenter that has not replicated a role yet.</summary>
    bool HasAllRoles { get; }

    /// <summary>False in a secondary datacenter until its first copy of the policies is complete.</summary>
    bool HasAllPolicies { get; }

    /// <summary>Whether the first management token is still to be created here.</summary>
    bool AwaitsBootstrap { get; }

    /// <summary>
    /// The secret with which the servers of this datacenter call each other; empty before the first leader has written
    /// it.
    /// </summary>
    string ServerSecret { get; }

    /// <summary>
    /// Whether this server has restarted, and has not yet replayed a change to the token's permissions.
    /// </summary>
    bool IsOutdated(AclToken token);

    AclToken? Token(string secret);

    AclRole? Role(string id);

    AclPolicy? Policy(string id);
}
