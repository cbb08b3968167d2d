using System.Runtime.CompilerServices;
using Praetor.Acl.Jwt;
using Praetor.Model.Acl;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Server.Acl.Login.Aws;
using Praetor.Server.Acl.Login.Jwt;
using Praetor.Server.Acl.Login.Kubernetes;
using Praetor.Server.Acl.Login.Oidc;

namespace Praetor.Server.Acl.Login;

/// <summary>
/// The validators of the auth methods in use, with the keys that they have fetched and their pending logins.
/// </summary>
internal sealed class Validators(LoginSeams seams)
{
    public const string OidcType = "oidc";

    // The key is the stored record instead of its name. An update, a deletion or a restore therefore drops the
    // validator together with the record.
    private readonly ConditionalWeakTable<AclAuthMethod, IValidator> _made = [];

    /// <exception cref="AuthMethodException">The type or the configuration is invalid.</exception>
    public IValidator Get(AclAuthMethod method) => _made.GetValue(method, it => Create(it, isNew: false));

    /// <summary>Unlike a stored auth method, a new one may not spell a key in two ways.</summary>
    /// <exception cref="AuthMethodException">The type or the configuration is invalid.</exception>
    public IValidator Create(AclAuthMethod method, bool isNew) =>
        method.Type switch
        {
            "jwt" => new JwtValidator(MethodConfig.Parse<JwtConfig>(method, isNew), seams),
            "kubernetes" => new KubernetesValidator(MethodConfig.Parse<KubernetesConfig>(method, isNew), seams),
            "aws-iam" => new AwsIamValidator(MethodConfig.Parse<AwsIamConfig>(method, isNew), seams),
            OidcType => new OidcValidator(MethodConfig.Parse<OidcConfig>(method, isNew), seams),
            // This is the error text of Consul's free edition, so it does not list oidc.
            _ => throw new AuthMethodException("Type should be one of: [aws-iam jwt kubernetes]"),
        };
}
