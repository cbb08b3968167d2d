using Praetor.Acl.Jwt;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Migration.Findings;

/// <summary>Finds the auth methods and binding rules with which a login would fail or get other permissions.</summary>
internal static class AuthMethodFindings
{
    public static IEnumerable<Finding> Examine(ClusterInventory cluster) =>
        [
            .. cluster.AuthMethods.Select(CheckMethod).OfType<Finding>(),
            .. CheckTokenNames(cluster),
            .. CheckSelectors(cluster),
        ];

    private static Finding? CheckMethod(AclAuthMethod method)
    {
        var subject = $"auth method {GoQuote.Quote(method.Name)}";
        var config = UntypedValue.ToObject(method.Config ?? WireMap<object?>.Empty);
        return method.Type switch
        {
            "jwt" when NeedsUnsupportedKey(WeakDecoder.Read<JwtConfig>(config, out _)) => new(
                Severity.WouldBreak,
                Areas.Acl,
                subject,
                "The auth method has a key or an algorithm that Praetor does not support, such as Ed25519 (EdDSA). Logins would fail.",
                "Sign the JWTs with RSA or ECDSA, and remove the other keys and algorithms from the auth method."
            ),
            "aws-iam" when WeakDecoder.Read<AwsIamConfig>(config, out _).StsEndpoint.Length == 0 => new(
                Severity.BehavesDifferently,
                Areas.Acl,
                subject,
                "Praetor verifies every login at the global endpoint of AWS STS. A login that is signed for a regional endpoint would fail.",
                "If your clients use a regional endpoint, set STSEndpoint in the auth method."
            ),
            _ => null,
        };
    }

    private static bool NeedsUnsupportedKey(JwtConfig config) =>
        (config.JwtValidationPubKeys ?? []).Any(static it => VerificationKey.FromPem(it) is null)
        || (config.JwtSupportedAlgs ?? []).Contains("EdDSA");

    private static IEnumerable<Finding> CheckTokenNames(ClusterInventory cluster) =>
        from method in cluster.AuthMethods
        where method.TokenNameFormat.Length > 0
        select new Finding(
            Severity.BehavesDifferently,
            Areas.Acl,
            $"auth method {GoQuote.Quote(method.Name)}",
            "TokenNameFormat has no effect, because Praetor's ACL tokens have no names.",
            "Make sure that no program depends on the names of the tokens."
        );

    /// <summary>A Kubernetes login always has all of its fields, so its selectors behave as in Consul.</summary>
    private static IEnumerable<Finding> CheckSelectors(ClusterInventory cluster) =>
        from rule in cluster.BindingRules
        join method in cluster.AuthMethods on rule.AuthMethod equals method.Name
        where method.Type != "kubernetes"
        where
            rule.Selector.Contains("!=", StringComparison.Ordinal)
            || rule.Selector.Contains("matches", StringComparison.Ordinal)
        select new Finding(
            Severity.BehavesDifferently,
            Areas.Acl,
            $"binding rule {rule.ID} of auth method {GoQuote.Quote(method.Name)}",
            "The selector uses `!=` or `matches`. In Praetor, a missing claim counts as empty and satisfies no `matches`, so a login without the claim can get fewer permissions.",
            "Make sure that every client has the claims that the selector names, and that the auth method maps them."
        );
}
