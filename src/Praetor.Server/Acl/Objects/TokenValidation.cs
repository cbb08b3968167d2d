using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>Checks a token before it goes into the log, and completes it. The error texts are Consul's.</summary>
internal static class TokenValidation
{
    private const string ReservedPrefix = "00000000-0000-0000-0000-0000000000";

    public static readonly GoDuration LifetimeMin = GoDuration.FromSeconds(60);

    /// <summary>Validates and completes a new token, which must already have both IDs.</summary>
    public static RpcResult<AclToken> Created(AclToken token, StateView view, DateTimeOffset now)
    {
        if (
            (
                ValidateId("AccessorID", view, token.AccessorID)
                ?? ValidateId("SecretID", view, token.SecretID)
                ?? ValidateDistinctIds(token)
                ?? ValidateTtl(token)
            ) is
            { } fault
        )
        {
            return RpcError.Invalid(fault);
        }

        var end =
            token.ExpirationTtl == GoDuration.Zero
                ? GetExpiration(token)
                : GoTime.From(now + token.ExpirationTtl.ToTimeSpan());
        if (end?.ToDateTimeOffset() - now is { } lifetime && lifetime < LifetimeMin.ToTimeSpan())
        {
            return RpcError.Invalid(
                lifetime < TimeSpan.Zero
                    ? "ExpirationTime cannot be before CreateTime"
                    : $"ExpirationTime cannot be less than {LifetimeMin} in the future (was {GoDuration.From(lifetime)})"
            );
        }

        return ResolveGrants(
            token,
            view,
            token with
            {
                CreateTime = GoTime.From(now),
                ExpirationTime = end,
                ExpirationTtl = GoDuration.Zero,
                CreateIndex = 0,
                ModifyIndex = 0,
            }
        );
    }

    /// <summary>
    /// Returns the stored token with the request's description and permissions. No other field can change.
    /// </summary>
    public static RpcResult<AclToken> Updated(AclToken token, StateView view, DateTimeOffset now)
    {
        var accessor = token.AccessorID;
        if (view.AclTokenByAccessor(accessor) is not { } present || present.IsExpired(now))
        {
            return RpcError.Invalid(
                UuidText.IsValid(accessor)
                    ? $"Cannot find token {GoQuote.Quote(accessor)}"
                    : "AccessorID is not a valid UUID"
            );
        }

        var fault = ValidateUpdate(token, present);
        return fault is null
            ? ResolveGrants(token, view, present with { Description = token.Description })
            : RpcError.Invalid(fault);
    }

    /// <summary>
    /// Returns why a new token cannot use the ID, or null. Accessor IDs are not confidential, so they must differ from
    /// all secrets.
    /// </summary>
    public static string? ValidateId(string field, StateView view, string id)
    {
        if (!UuidText.IsValid(id))
        {
            return $"Invalid Token: {field} - not a valid UUID";
        }

        if (id.StartsWith(ReservedPrefix, StringComparison.Ordinal))
        {
            return $"Invalid Token: {field} - UUIDs with the prefix \"{ReservedPrefix}\" are reserved";
        }

        if ((view.AclTokenByAccessor(id) ?? view.AclTokenBySecret(id)) is not null)
        {
            return $"Invalid Token: {field} is already in use";
        }

        return null;
    }

    private static string? ValidateUpdate(AclToken token, AclToken present)
    {
        var accessor = token.AccessorID;
        if (token.SecretID.Length > 0 && token.SecretID != present.SecretID)
        {
            return "Changing a token's SecretID is not permitted";
        }

        if (token.Local != present.Local)
        {
            return $"Cannot toggle local mode of {accessor}";
        }

        if (token.AuthMethod.Length > 0 && token.AuthMethod != present.AuthMethod)
        {
            return $"Cannot change AuthMethod of {accessor}";
        }

        if (
            token.ExpirationTtl != GoDuration.Zero
            || (GetExpiration(token) is { } end && end.CompareTo(GetExpiration(present) ?? GoTime.Zero) != 0)
        )
        {
            return $"Cannot change expiration time of {accessor}";
        }

        return null;
    }

    // The accessor ID appears in logs and errors, so it must not be the secret.
    private static string? ValidateDistinctIds(AclToken token) =>
        NameCase.Same(token.SecretID, token.AccessorID) ? "Invalid Token: SecretID must differ from AccessorID" : null;

    private static string? ValidateTtl(AclToken token)
    {
        if (token.ExpirationTtl < GoDuration.Zero)
        {
            return $"Token Expiration TTL '{token.ExpirationTtl}' should be > 0";
        }

        if (token.ExpirationTtl > GoDuration.Zero && GetExpiration(token) is not null)
        {
            return "Token Expiration TTL and Expiration Time cannot both be set";
        }

        return null;
    }

    private static GoTime? GetExpiration(AclToken token) => token.ExpirationTime is { IsZero: false } end ? end : null;

    private static RpcResult<AclToken> ResolveGrants(AclToken requested, StateView view, AclToken token)
    {
        if (
            !AclLinks.ToRoles(view, requested.Roles).TryGet(out var roles, out var error)
            || !AclLinks.ToPolicies(view, requested.Policies).TryGet(out var policies, out error)
        )
        {
            return error;
        }

        if (IdentityValidation.Validate(requested) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        token = token with
        {
            Policies = policies,
            Roles = roles,
            ServiceIdentities = IdentityValidation.Merged(requested.ServiceIdentities),
            NodeIdentities = IdentityValidation.Merged(requested.NodeIdentities),
            TemplatedPolicies = IdentityValidation.Merged(requested.TemplatedPolicies),
        };
        return token.Hashed();
    }
}
