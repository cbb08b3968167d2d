using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>The fields that all ACL read requests share.</summary>
public abstract record AclQuery : QueryOptions, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";
}

/// <summary>The fields that all ACL write requests share.</summary>
public abstract record AclWrite : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";
}

/// <summary>Lists all policies, or all auth methods.</summary>
[WireRecord]
public sealed partial record AclListRequest : AclQuery;
