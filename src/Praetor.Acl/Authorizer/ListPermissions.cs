using Praetor.Model.Catalog;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Decides about a whole list of catalog records at once, with the same result as <see cref="CatalogPermissions"/> gives for
/// each record.
/// </summary>
public static class ListPermissions
{
    extension(Authorizer permissions)
    {
        /// <summary>Whether the token may read every node, including those of peers.</summary>
        public bool ReadsAllNodes => permissions.AllowsEverything || permissions.Rules.ReadsAll(AclResource.Node);

        /// <summary>Whether the token may read every node, service and check, including those of peers.</summary>
        public bool ReadsCatalog =>
            permissions.AllowsEverything
            || (permissions.ReadsAllNodes && permissions.Rules.ReadsAll(AclResource.Service));

        /// <summary>Returns the instances from the state store that the token may read. The result is the same list object if it may read all.</summary>
        public IReadOnlyList<CheckServiceNode> ReadableInstances(IReadOnlyList<CheckServiceNode> instances) =>
            permissions.ReadsCatalog
            || (
                permissions.ReadsAllNodes
                && instances is InstanceList { SoleService: { } service }
                && permissions.CanRead(service)
            )
                ? instances
                : permissions.Readable(instances, CatalogPermissions.CanRead);
    }
}
