using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Versions;
using Praetor.ServerCalls;
using Praetor.State;

namespace Praetor.Server.Acl.Replication;

/// <summary>
/// Runs one replication round for an ACL table. A round waits for a change in the primary datacenter, compares the full
/// list with the local state, deletes, and then writes. It takes the primary's index from the previous round (0 at
/// first) and returns the new index, which can be lower after a restore.
/// </summary>
/// <remarks>
/// The rounds read from the primary's leader. Reading from a lagging follower would restore revoked tokens and delete
/// new tokens.
/// </remarks>
internal sealed partial class ReplicationRounds(
    StateStore store,
    Proposals proposals,
    VersionLimits versions,
    IServerLink primary,
    AgentTokens tokens,
    ServerSettings settings
)
{
    // Tokens of a usual size make a reply and a log entry of about 100 kB.
    private const int BatchMax = 256;

    // As in Consul, a log entry takes policies or roles until it has reached this size.
    private const int EntryBytes = 256 << 10;

    public bool HasToken => tokens[AgentTokenKind.Replication].Length > 0;

    public async ValueTask<RpcResult<ulong>> PoliciesAsync(ulong since, CancellationToken cancellationToken)
    {
        var listed = await RequestAsync(
            AclMethods.PolicyList,
            new AclListRequest { MinQueryIndex = since },
            cancellationToken
        );
        if (!listed.TryGet(out var list, out var error))
        {
            return error;
        }

        var (view, remote) = (store.View(), list.Policies ?? []);
        var changed = new List<AclPolicy>();
        foreach (
            var ids in remote
                .Where(it => IsNewer(it.ModifyIndex, since) || Differ(it.Hash, view.AclPolicyById(it.ID)?.Hash))
                .Select(it => it.ID)
                .Chunk(BatchMax)
        )
        {
            var read = await RequestAsync(
                AclMethods.PolicyBatchRead,
                new AclPolicyBatchRequest { PolicyIDs = ids },
                cancellationToken
            );
            if (!read.TryGet(out var batch, out error))
            {
                return error;
            }

            changed.AddRange(batch.Policies ?? []);
        }

        var changes = new Changes<AclPolicy>
        {
            Gone = view.AclPolicies().Select(it => it.ID).Except(remote.Select(it => it.ID)),
            // Write the management policy last. Once it exists, servers stop asking the primary for policies.
            Changed = [.. changed.OrderBy(it => it.ID == BuiltinPolicies.ManagementId)],
            IsRenamed = it => view.AclPolicyById(it.ID) is { } old && old.Name != it.Name,
            WithInterimName = it => it with { Name = InterimName(it.ID) },
            Delete = ids =>
                proposals.WriteAsync(
                    MessageType.AclPolicyDelete,
                    new AclPolicyDeleteEntry { PolicyIDs = ids },
                    CommandAuthor.Replication,
                    cancellationToken
                ),
            Write = batch =>
                proposals.WriteAsync(
                    MessageType.AclPolicySet,
                    new AclPolicySetEntry { Policies = batch },
                    CommandAuthor.Replication,
                    cancellationToken
                ),
        };
        return await ApplyAsync(changes, EntryBytes) ?? RpcResult.Success(list.Index);
    }

    public async ValueTask<RpcResult<ulong>> RolesAsync(ulong since, CancellationToken cancellationToken)
    {
        var listed = await RequestAsync(
            AclMethods.RoleList,
            new AclRoleListRequest { MinQueryIndex = since },
            cancellationToken
        );
        if (!listed.TryGet(out var list, out var error))
        {
            return error;
        }

        var (view, remote) = (store.View(), list.Roles ?? []);
        var changed = remote
            .Where(it =>
                IsNewer(it.ModifyIndex, since)
                || Differ(it.Hash, view.AclRoleById(it.ID)?.Hash)
                || Lacks(view.AclRoleById(it.ID)?.Policies, it.Policies)
            )
            .ToList();
        var incomplete = ValidateFeatures(changed);
        if (incomplete is not null)
        {
            changed = [.. changed.Select(it => RemoveNewerFeatures(it, view.AclRoleById(it.ID))).OfType<AclRole>()];
        }

        var changes = new Changes<AclRole>
        {
            Gone = view.AclRoles().Select(it => it.ID).Except(remote.Select(it => it.ID)),
            Changed = changed,
            IsRenamed = it => view.AclRoleById(it.ID) is { } old && old.Name != it.Name,
            WithInterimName = it => it with { Name = InterimName(it.ID) },
            Delete = ids =>
                proposals.WriteAsync(
                    MessageType.AclRoleDelete,
                    new AclRoleDeleteEntry { RoleIDs = ids },
                    CommandAuthor.Replication,
                    cancellationToken
                ),
            Write = batch =>
                proposals.WriteAsync(
                    MessageType.AclRoleSet,
                    new AclRoleSetEntry { Roles = batch, AllowMissingLinks = true },
                    CommandAuthor.Replication,
                    cancellationToken
                ),
        };
        // The first replication uses a single log entry. Once any role exists locally, servers stop asking the primary,
        // and would skip the deny rules of a missing role.
        return await ApplyAsync(changes, view.AclRolesIndex == 0 ? int.MaxValue : EntryBytes)
            ?? incomplete
            ?? RpcResult.Success(list.Index);
    }

    /// <summary>
    /// Returns an error if this datacenter's cluster version lacks a feature of the records. The round then stores the
    /// records without that feature, and fails at its end so that it is retried. Skipping such a record would leave
    /// its removed policies in effect, and would omit its deny rules.
    /// </summary>
    private RpcError? ValidateFeatures(IEnumerable<IAclGrants> records) =>
        FeatureSearch.In(records) is { } features && features.Level > versions.Usable
            ? features.RejectionBy(versions.ListLimitsForRaising())
            : null;

    /// <summary>Returns null if an earlier round has stored the result.</summary>
    private static AclRole? RemoveNewerFeatures(AclRole role, AclRole? local)
    {
        if (role.TemplatedPolicies is null or [])
        {
            return role;
        }

        // The new hash differs from the primary's hash, so a later round completes the role.
        role = (role with { TemplatedPolicies = null }).Hashed();
        return Differ(role.Hash, local?.Hash) ? role : null;
    }

    // A record that was replicated while a linked object was deleted lacks that link, but has the same hash. The link
    // is needed again if a restore brings the object back.
    private static bool Lacks(IReadOnlyList<AclLink>? local, IReadOnlyList<AclLink>? remote) =>
        (local?.Count ?? 0) < (remote?.Count ?? 0);

    // Detects changes that the hash misses. The hash joins fields without separators, so it stays the same when text
    // moves from one field to the next.
    private static bool IsNewer(ulong modified, ulong since) => since > 0 && modified > since;

    private static bool Differ(byte[]? remote, byte[]? local) => local is null || !local.AsSpan().SequenceEqual(remote);

    /// <summary>
    /// Returns a temporary name that no client can choose. Names must be unique after each record of a log entry, so
    /// two records could not swap names directly. The entry therefore first gives each renamed record its temporary
    /// name.
    /// </summary>
    private static string InterimName(string id) => $"renaming {id}";

    /// <summary>
    /// Deletes, renames in one entry, then writes the other records. Each step frees names that the next may need.
    /// </summary>
    private static async ValueTask<RpcError?> ApplyAsync<T>(Changes<T> changes, int entryBytes)
        where T : IWireRecord<T>
    {
        var renamed = changes.Changed.Where(changes.IsRenamed).ToList();
        var others = changes.Changed.Where(it => !changes.IsRenamed(it));
        return await WriteEachAsync(changes.Gone.Chunk(TokenExpiry.BatchMax), changes.Delete)
            ?? (renamed is [] ? null : await changes.Write([.. renamed.Select(changes.WithInterimName), .. renamed]))
            ?? await WriteEachAsync(SplitIntoBatches(others, entryBytes), changes.Write);
    }

    private static IEnumerable<T[]> SplitIntoBatches<T>(IEnumerable<T> records, int entryBytes)
        where T : IWireRecord<T>
    {
        var (batch, bytes) = (new List<T>(), 0);
        foreach (var record in records)
        {
            batch.Add(record);
            bytes += WireRecords.Encode(record).Length;
            if (bytes >= entryBytes)
            {
                yield return [.. batch];
                (batch, bytes) = ([], 0);
            }
        }

        if (batch.Count > 0)
        {
            yield return [.. batch];
        }
    }

    private static async ValueTask<RpcError?> WriteEachAsync<T>(
        IEnumerable<T[]> batches,
        Func<T[], ValueTask<RpcError?>> write
    )
    {
        foreach (var batch in batches)
        {
            if (await write(batch) is { } error)
            {
                return error;
            }
        }

        return null;
    }

    private ValueTask<RpcResult<TReply>> RequestAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : AclQuery =>
        primary.CallAsync(
            method,
            request with
            {
                Datacenter = settings.PrimaryDatacenter,
                Token = tokens[AgentTokenKind.Replication],
                MaxQueryTime = ReplicationLoop.WaitMax,
                ReturnIfIndexIsLower = true,
            },
            cancellationToken
        );

    /// <summary>
    /// The changes that a round has found in the policies or roles, and the functions that write them.
    /// </summary>
    private sealed class Changes<T>
    {
        public required IEnumerable<string> Gone { get; init; }

        public required IReadOnlyList<T> Changed { get; init; }

        public required Func<T, bool> IsRenamed { get; init; }

        public required Func<T, T> WithInterimName { get; init; }

        public required Func<string[], ValueTask<RpcError?>> Delete { get; init; }

        public required Func<T[], ValueTask<RpcError?>> Write { get; init; }
    }
}
