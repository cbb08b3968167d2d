using Praetor.Acl.Authorizer;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Catalog;

/// <summary>Handles <c>Operator.Usage</c>, which counts services and nodes. Requires <c>operator:read</c>.</summary>
/// <param name="queries">Runs the read.</param>
/// <param name="directory">Knows the datacenters.</param>
/// <param name="forwarding">Calls their servers.</param>
/// <param name="settings">Gives the name of this datacenter.</param>
internal sealed class UsageHandlers(
    BlockingQuery queries,
    ServerDirectory directory,
    RequestForwarding forwarding,
    ServerSettings settings
)
{
    public void AddTo(MethodTable table) => table.Add(OperatorMethods.Usage, ServedBy.AnyServer, UsageAsync);

    private async ValueTask<RpcResult<UsageReply>> UsageAsync(
        UsageRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Operator, AclAccess.Read) is { } denial)
        {
            return denial;
        }

        var result = await queries.RunAsync<UsageReply>(
            // As in Consul, any server responds, even without a leader.
            request with
            {
                AllowStale = true,
                RequireConsistent = false,
            },
            caller,
            (view, watch, _) =>
            {
                var (index, usage) = view.Usage(watch);
                return new UsageReply
                {
                    Index = index,
                    Usage = new SortedList<string, ServiceUsage>(StringComparer.Ordinal)
                    {
                        [settings.Datacenter] = usage,
                    },
                };
            },
            cancellationToken
        );
        if (!result.TryGet(out var own, out var error))
        {
            return error;
        }

        own = own with
        {
            ConsistencyLevel =
                request.RequireConsistent ? "consistent"
                : request.AllowStale ? "stale"
                : "leader",
        };
        return request.IsGlobal ? await WithOthersAsync(own, request, cancellationToken) : own;
    }

    /// <summary>Adds the counts of the other datacenters. Fails if any of them does not respond.</summary>
    private async ValueTask<RpcResult<UsageReply>> WithOthersAsync(
        UsageReply own,
        UsageRequest request,
        CancellationToken cancellationToken
    )
    {
        var all = new SortedList<string, ServiceUsage>(StringComparer.Ordinal);
        foreach (var datacenter in directory.Datacenters())
        {
            if (datacenter == settings.Datacenter)
            {
                all[datacenter] = own.Usage![datacenter]; // Counted above.
                continue;
            }

            var requested = request with { Datacenter = datacenter, IsGlobal = false, MinQueryIndex = 0 };
            var result = await forwarding.ToDatacenterAsync(
                datacenter,
                OperatorMethods.Usage,
                requested,
                cancellationToken
            );
            if (!result.TryGet(out var other, out var error))
            {
                return error;
            }

            foreach (var (name, usage) in other.Usage ?? new SortedList<string, ServiceUsage>())
            {
                all[name] = usage;
            }
        }

        return own with
        {
            Usage = all,
        };
    }
}
