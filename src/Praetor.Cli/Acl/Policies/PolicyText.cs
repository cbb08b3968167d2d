using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Policies;

/// <summary>A policy in the format <c>pretty</c>.</summary>
internal static class PolicyText
{
    public static string Format(AclPolicy policy, bool showsMeta) =>
        WithDetails(new TextBlock().Add("ID", policy.ID).Add("Name", policy.Name), policy, showsMeta)
        + "Rules:\n"
        + policy.Rules;

    public static string FormatListItem(AclPolicy policy, bool showsMeta) =>
        WithDetails(TextBlock.Below(policy.Name).Add("ID", policy.ID), policy, showsMeta);

    private static string WithDetails(TextBlock head, AclPolicy policy, bool showsMeta) =>
        head.Add("Description", policy.Description)
            .Add("Datacenters", string.Join(", ", policy.Datacenters ?? []))
            .AddMeta(showsMeta, policy, policy.Hash)
            .ToString();
}
