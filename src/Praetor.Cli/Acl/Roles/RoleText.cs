using Praetor.Cli.Acl.Grants;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Roles;

/// <summary>A role in the format <c>pretty</c>.</summary>
internal static class RoleText
{
    public static string Format(AclRole role, bool showsMeta) =>
        WithDetails(new TextBlock().Add("ID", role.ID).Add("Name", role.Name), role, showsMeta);

    public static string FormatListItem(AclRole role, bool showsMeta) =>
        WithDetails(TextBlock.Below(role.Name).Add("ID", role.ID), role, showsMeta);

    private static string WithDetails(TextBlock head, AclRole role, bool showsMeta) =>
        head.Add("Description", role.Description)
            .AddMeta(showsMeta, role, role.Hash)
            .AddGrants(GrantSet.From(role))
            .ToString();
}
