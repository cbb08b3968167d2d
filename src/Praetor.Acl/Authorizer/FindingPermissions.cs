using Praetor.Model.Diagnosis;

namespace Praetor.Acl.Authorizer;

/// <summary>The rules for findings that both agents and servers apply.</summary>
public static class FindingPermissions
{
    public static bool CanReadProblem(this Authorizer permissions, AgentProblem problem) =>
        permissions.CanReadNode(problem.Node)
        && (problem.Service.Length == 0 || permissions.CanReadService(problem.Service));

    /// <summary>
    /// Returns the missing permission that keeps DNS from resolving any service, or an empty string. A token that can
    /// read only some services is assumed to be intentional.
    /// </summary>
    public static string MissingForDns(this Authorizer permissions)
    {
        if (!permissions.AllowsAny(AclResource.Service, AclAccess.Read))
        {
            return "service:read";
        }

        return permissions.AllowsAny(AclResource.Node, AclAccess.Read) ? "" : "node:read";
    }

    /// <summary>The permissions whose lack can hide findings from a token.</summary>
    public static List<string> MissingForFindings(this Authorizer permissions)
    {
        (AclResource Resource, string Name)[] needed =
        [
            (AclResource.Service, "service:read"),
            (AclResource.Node, "node:read"),
            (AclResource.Intention, "intention:read"),
            (AclResource.Agent, "agent:read"),
        ];
        return
        [
            .. needed
                .Where(it => !permissions.AllowsPrefix(it.Resource, AclAccess.Read, []))
                .Select(static it => it.Name),
        ];
    }
}
