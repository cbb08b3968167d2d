namespace Praetor.Model.Acl;

/// <summary>The sources of permissions that tokens and roles have in common.</summary>
public interface IAclGrants
{
    IReadOnlyList<AclLink>? Policies { get; }

    IReadOnlyList<AclServiceIdentity>? ServiceIdentities { get; }

    IReadOnlyList<AclNodeIdentity>? NodeIdentities { get; }

    IReadOnlyList<AclTemplatedPolicy>? TemplatedPolicies { get; }
}
