using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Model.Acl;
using Praetor.Model.Machines;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Machines;

/// <summary>
/// Records the deletion of a node's token or a join token, so that no restore brings the token back. Both kinds of
/// token can obtain the current gossip key.
/// </summary>
/// <remarks>
/// The absence of a token proves no revocation, because the cluster may be new or may have restored an older snapshot.
/// The records never expire, because a snapshot can have any age.
/// </remarks>
internal sealed partial class Revocations(
    StateStore store,
    Proposals proposals,
    ServerDirectory servers,
    ILogger<Revocations> logger
)
{
    public const string KeyPrefix = "praetor-revoked/";

    public static bool IsRevoked(AclToken token, StateView state) =>
        state.SystemMetadata(null, DeriveKey(token.SecretID)).Value is not null;

    /// <summary>
    /// Whether a secret was revoked after the creation of a join token. A restore gives a record that the snapshot
    /// lacks the snapshot's last index, so the join tokens of that snapshot still count as older.
    /// </summary>
    public static bool IsRevokedAfter(string secret, AclToken join, StateView state) =>
        state.SystemMetadata(null, DeriveKey(secret)).Value?.CreateIndex >= join.CreateIndex;

    /// <summary>Counts the revoked tokens with a description, which names the join token of a node.</summary>
    public static int Count(string description, StateView state) =>
        state
            .ListSystemMetadata()
            .Count(it => it.Value == description && it.Key.StartsWith(KeyPrefix, StringComparison.Ordinal));

    /// <summary>Call this before the deletion, so that the operator can repeat a revocation that fails halfway.</summary>
    public async ValueTask<RpcError?> RecordAsync(AclToken token, CancellationToken cancellationToken)
    {
        if (!ObtainsGossipKey(token))
        {
            return null;
        }

        if (!CanRecord(store.View(), servers.HasServerWithoutFeatures()))
        {
            LogNotRecorded(logger, token.AccessorID);
            return null;
        }

        var command = new SystemMetadataRequest
        {
            Op = "upsert",
            Entry = new() { Key = DeriveKey(token.SecretID), Value = token.Description },
        };
        return await proposals.WriteBetweenRestoresAsync(command, CommandAuthor.None, cancellationToken);
    }

    /// <summary>
    /// An old Consul server would crash on the record, but must not prevent the deletion. A stolen node can announce
    /// such a server in gossip. That claim is false if the state has system metadata, which no such server survives.
    /// </summary>
    internal static bool CanRecord(StateView state, bool gossipHasOldServer) =>
        !gossipHasOldServer || state.ListSystemMetadata().Count > 0;

    // The accessor ID cannot serve as the key, because the next node with the same name gets the same accessor ID.
    private static string DeriveKey(string secret) => KeyPrefix + UuidText.Derive($"revoked/{secret}");

    private static bool ObtainsGossipKey(AclToken token) =>
        token.AccessorID == MachineTokens.DeriveJoinAccessor(token.SecretID, isServer: false)
        || token.AccessorID == MachineTokens.DeriveJoinAccessor(token.SecretID, isServer: true)
        || (token.NodeIdentities ?? []).Any(it => token.AccessorID == MachineTokens.DeriveAgentAccessor(it.NodeName));

    [LoggerMessage(
        LogLevel.Warning,
        "An old Consul server prevents the leader from recording a revocation. "
            + "If a snapshot restore brings the token back, revoke it again: accessorID={Accessor}"
    )]
    private static partial void LogNotRecorded(ILogger logger, string accessor);
}
