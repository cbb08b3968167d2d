using Praetor.Acl.Authorizer;
using Praetor.Model.Proxies;
using Praetor.Model.Rotation;
using Praetor.Model.Rpc;
using Praetor.Server.CA;
using Praetor.Server.Mesh;
using Praetor.Server.Requests;

namespace Praetor.Server.Rotation;

/// <summary>Removes the inactive root certificates of the mesh, once no sidecar reports that it needs one.</summary>
internal sealed class DropRootsHandler(CAChanges changes, ProxyReportHandlers proxies)
{
    // More names would make the error unreadable. /v1/praetor/mesh/proxies lists all sidecars.
    private const int NamesMax = 20;

    public void AddTo(CAMethodTable table) => table.Add(RotationMethods.DropOldRoots, ServedBy.Leader, DropAsync);

    /// <summary>Counts every sidecar that lags, but names only those that the caller may read.</summary>
    internal static RpcError? ValidateSidecars(
        string signingKeyId,
        IEnumerable<ProxyStatus> all,
        IEnumerable<ProxyStatus> readable
    )
    {
        var count = all.Count(Lags);
        var names = readable.Where(Lags).Select(static it => $"\n  {it.ID} on {it.Node}").Order(StringComparer.Ordinal);
        return count == 0
            ? null
            : RpcError.Invalid(
                "Nothing was changed, because sidecars still have a leaf certificate from an old key. Try again in a "
                    + $"minute, or pass -force to interrupt their calls. Sidecars that lag: {count}"
                    + string.Concat(names.Take(NamesMax))
            );

        bool Lags(ProxyStatus proxy) => proxy.SigningKeyID.Length > 0 && proxy.SigningKeyID != signingKeyId;
    }

    private async ValueTask<DroppedRoots> DropAsync(
        DropRootsRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Write) is { } denial)
        {
            throw new CAException(denial);
        }

        var dropped = await changes.DropOldRootsAsync(
            active =>
                request.Force
                    ? null
                    : ValidateSidecars(active.SigningKeyID, proxies.AllProxies, proxies.ProxiesFor(caller.Permissions)),
            caller.Author,
            cancellationToken
        );
        return new DroppedRoots { RootIDs = dropped };
    }
}
