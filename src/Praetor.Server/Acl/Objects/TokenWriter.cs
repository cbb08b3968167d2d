using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Machines;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Machines;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Creates, updates and deletes tokens on the leader, for the API and for logins. The caller must check the permissions
/// first.
/// </summary>
/// <remarks>
/// Writes use check-and-set. Otherwise an update that races with a deletion would restore a revoked token, and two
/// creations with the same accessor ID would both succeed.
/// </remarks>
internal sealed class TokenWriter(
    Proposals proposals,
    StateStore store,
    Revocations revocations,
    ServerSettings settings,
    IIdSource ids,
    TimeProvider time
)
{
    // Limits the check-and-set attempts. One concurrent writer succeeds in each attempt, so a conflict error needs more
    // than this many concurrent changes to one token.
    private const int AttemptsMax = 64;

    /// <summary>Writes a new token; IDs that it lacks are chosen at random.</summary>
    public async ValueTask<RpcResult<AclToken>> CreateAsync(
        AclToken token,
        bool isFromLogin,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        if (!isFromLogin && token.AuthMethod.Length > 0)
        {
            return RpcError.Invalid("AuthMethod field is disallowed outside of login");
        }

        var conditions = new AclTokenSetEntry
        {
            CompareAndSet = token.AccessorID.Length > 0,
            AllowMissingLinks = isFromLogin,
            ProhibitUnprivileged = isFromLogin,
        };
        token = token with { AccessorID = OrRandom(token.AccessorID), SecretID = OrRandom(token.SecretID) };
        return ValidateLocality(token)
            ?? await WriteAsync(token, TokenValidation.Created, conditions, author, cancellationToken);
    }

    public async ValueTask<RpcResult<AclToken>> UpdateAsync(
        AclToken token,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        ValidateLocality(token)
        ?? await WriteAsync(
            token,
            TokenValidation.Updated,
            new AclTokenSetEntry { CompareAndSet = true },
            author,
            cancellationToken
        );

    /// <summary>
    /// Returns the local token that <c>auto_config</c> gives a node, which has only the node identity. The accessor ID
    /// is derived from the node name, so repeated requests return the same token and cannot fill the state store. Each
    /// spelling of a name has its own token, because ACL rules match one spelling. The caller must validate the name.
    /// </summary>
    public async ValueTask<RpcResult<AclToken>> EnsureNodeTokenAsync(string node, CancellationToken cancellationToken)
    {
        var accessor = UuidText.Derive($"auto-config/{settings.Datacenter}/{node}");
        var wanted = new AclToken
        {
            Description = $"Auto Config Token for Node {GoQuote.Quote(node)}",
            Local = true,
            NodeIdentities = [new() { NodeName = node, Datacenter = settings.Datacenter }],
            CreateTime = GoTime.From(time.GetUtcNow()),
        };
        var stored = store.View().AclTokenByAccessor(accessor);
        if (stored is { Local: true } && MachineTokens.HasOnlyIdentity(stored, node, settings.Datacenter))
        {
            return stored;
        }

        // The bearer of a JWT must not get permissions that an operator has added to the stored token.
        wanted = wanted with
        {
            AccessorID = stored is null ? accessor : ids.NewUuid(),
            SecretID = ids.NewUuid(),
        };
        return ValidateLocality(wanted)
            ?? await WriteAsync(
                wanted,
                static (token, view, _) =>
                    view.AclTokenByAccessor(token.AccessorID) is null
                        ? token.Hashed()
                        : new RpcError(
                            RpcErrorCode.Conflict,
                            "another request has just created the token of this node; try again"
                        ),
                new AclTokenSetEntry { CompareAndSet = true },
                CommandAuthor.None,
                cancellationToken
            );
    }

    /// <summary>Returns the error, or null once the token is deleted.</summary>
    public async ValueTask<RpcError?> DeleteAsync(
        string accessor,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        store.View().AclTokenByAccessor(accessor) is { } token
            ? ValidateLocality(token)
                ?? await revocations.RecordAsync(token, cancellationToken)
                ?? await proposals.WriteAsync(
                    MessageType.AclTokenDelete,
                    new AclTokenDeleteEntry { TokenIDs = [token.AccessorID] },
                    author,
                    cancellationToken
                )
            : AclErrors.Missing("token");

    /// <summary>A token with the policy <c>global-management</c>, ready for the log.</summary>
    /// <param name="description">Describes the token's origin.</param>
    /// <param name="secret">The secret ID, or an empty string to generate it.</param>
    public AclToken Management(string description, string secret) =>
        new AclToken
        {
            AccessorID = ids.NewUuid(),
            SecretID = OrRandom(secret),
            Description = description,
            Policies = [new AclLink { ID = BuiltinPolicies.ManagementId }],
            CreateTime = GoTime.From(time.GetUtcNow()),
        }.Hashed();

    /// <summary>
    /// Returns the stored copy of a token, which has its Raft indexes. Returns the argument if the token has been
    /// deleted meanwhile.
    /// </summary>
    public AclToken Stored(AclToken token) => store.View().AclTokenByAccessor(token.AccessorID) ?? token;

    private async ValueTask<RpcResult<AclToken>> WriteAsync(
        AclToken requested,
        Func<AclToken, StateView, DateTimeOffset, RpcResult<AclToken>> decide,
        AclTokenSetEntry conditions,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            if (!decide(requested, store.View(), time.GetUtcNow()).TryGet(out var token, out var error))
            {
                return error;
            }

            error = await proposals.WriteAsync(
                MessageType.AclTokenSet,
                conditions with
                {
                    Tokens = [token],
                },
                author,
                cancellationToken
            );
            if (error?.Code != RpcErrorCode.Conflict || attempt == AttemptsMax)
            {
                return error is null ? Stored(token) : error;
            }
        }
    }

    private RpcError? ValidateLocality(AclToken token) =>
        !settings.HasLocalTokens ? new RpcError(RpcErrorCode.FeatureDisabled, "Local tokens are disabled")
        : !settings.IsPrimary && !token.Local ? RpcError.Invalid("Cannot upsert global tokens within this datacenter")
        : null;

    private string OrRandom(string id) => id.Length > 0 ? id : ids.NewUuid();
}
