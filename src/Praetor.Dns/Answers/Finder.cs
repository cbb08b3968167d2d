using System.Net;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Dns.Answers;

/// <summary>Sends the RPCs that resolve a parsed DNS name.</summary>
internal sealed class Finder(IServerLink link, Zones zones, DnsMetrics metrics)
{
    // Data older than this counts as stale in the metrics, as in Consul.
    private static readonly TimeSpan StaleMin = TimeSpan.FromSeconds(5);

    private readonly DnsSettings _settings = zones.Settings;

    /// <summary>Runs the lookup. It normally completes synchronously if the server is in this process.</summary>
    /// <param name="lookup">What the name refers to.</param>
    /// <param name="client">The client's address, which only prepared queries use. It may be empty.</param>
    /// <param name="cancellationToken">Cancels the RPCs.</param>
    public ValueTask<Found> FindAsync(Lookup lookup, string client, CancellationToken cancellationToken) =>
        lookup switch
        {
            Lookup.Service { PortName.Length: > 0 } service => FindNamedPortAsync(service, cancellationToken),
            Lookup.Service service => FindInstancesAsync(service.Request, cancellationToken),
            Lookup.NameServers servers => FindInstancesAsync(servers.Request, cancellationToken),
            Lookup.Node node => FindNodeAsync(node.Request, cancellationToken),
            Lookup.Query query => ExecuteAsync(query.Request, client, cancellationToken),
            Lookup.Virtual service => FindVirtualAsync(service.Request, cancellationToken),
            Lookup.Reverse { Value: { } address } => FindOwnerAsync(address, cancellationToken),
            Lookup.Address => ValueTask.FromResult(new Found(ResponseCode.NoError)),
            Lookup.Transfer => ValueTask.FromResult(new Found(ResponseCode.NotImplemented)),
            _ => ValueTask.FromResult(new Found(ResponseCode.NameError)),
        };

    /// <summary>Executes a prepared query with a limit, and repeats it without the limit if the sample is too small.</summary>
    public async ValueTask<Found> SampleAsync(
        Lookup.Query query,
        QuerySample sample,
        string client,
        CancellationToken cancellationToken
    )
    {
        var found = await ExecuteAsync(query.Request with { Limit = sample.Limit }, client, cancellationToken);
        return sample.IsEnough(found.Instances) ? found : await ExecuteAsync(query.Request, client, cancellationToken);
    }

    private async ValueTask<Found> FindNamedPortAsync(Lookup.Service lookup, CancellationToken cancellationToken)
    {
        var found = await FindInstancesAsync(lookup.Request, cancellationToken);
        return found.Instances is { } instances
            ? ToFound([.. instances.Select(it => AtPort(it, lookup.PortName)).OfType<CheckServiceNode>()])
            : found;
    }

    /// <summary>Returns the instance with the named port as its port, or null if it has no such port.</summary>
    private static CheckServiceNode? AtPort(CheckServiceNode instance, string name)
    {
        if (
            instance.Service is not { } service
            || service.Ports?.FirstOrDefault(it => NameCase.Same(it.Name, name)) is not { } port
        )
        {
            return null;
        }

        if (port.Default)
        {
            return instance;
        }

        // The port of a tagged address translates only the default port.
        var tagged = service.TaggedAddresses?.ToDictionary(
            static it => it.Key,
            it => it.Value with { Port = port.Port }
        );
        return instance with { Service = service with { Port = port.Port, TaggedAddresses = tagged } };
    }

    private async ValueTask<Found> FindInstancesAsync(
        ServiceSpecificRequest request,
        CancellationToken cancellationToken
    ) =>
        (await CallAsync(HealthMethods.ServiceNodes, request, cancellationToken)).TryGet(out var reply, out var error)
            ? ToFound(InstanceFilter.ByHealth(reply.Nodes, request.HealthFilterType))
            : new Found(ToCode(error));

    private static Found ToFound(IReadOnlyList<CheckServiceNode>? instances) =>
        new(instances is { Count: > 0 } ? ResponseCode.NoError : ResponseCode.NameError, instances);

    private async ValueTask<Found> ExecuteAsync(
        PreparedQueryExecuteRequest request,
        string client,
        CancellationToken cancellationToken
    )
    {
        request = request with
        {
            Source = new QuerySource { Datacenter = _settings.Datacenter, IP = client },
        };
        return (await CallAsync(PreparedQueryMethods.Execute, request, cancellationToken)).TryGet(
            out var reply,
            out var error
        )
            ? new Found(
                reply.Nodes is { Count: > 0 } ? ResponseCode.NoError : ResponseCode.NameError,
                reply.Nodes,
                Ttl: GoDuration.TryParse(reply.Dns.Ttl, out var ttl, out _)
                    ? (uint)Math.Clamp(ttl.ToTimeSpan().TotalSeconds, 0, int.MaxValue)
                    : zones.FindTtl(reply.Service)
            )
            : new Found(ToCode(error));
    }

    private async ValueTask<Found> FindNodeAsync(NodeSpecificRequest request, CancellationToken cancellationToken) =>
        (await CallAsync(CatalogMethods.NodeServices, request, cancellationToken)).TryGet(out var reply, out var error)
            ? new Found(
                reply.NodeServices?.Node is null ? ResponseCode.NameError : ResponseCode.NoError,
                Node: reply.NodeServices?.Node
            )
            : new Found(ToCode(error));

    private async ValueTask<Found> FindVirtualAsync(
        ServiceSpecificRequest request,
        CancellationToken cancellationToken
    ) =>
        (await link.CallAsync(CatalogMethods.VirtualIPForService, request, cancellationToken)).TryGet(
            out var address,
            out var error
        )
            ? new Found(ResponseCode.NoError, Address: new CatalogAddress(address))
            : new Found(ToCode(error));

    /// <summary>The node with the address, or else a service with it.</summary>
    private async ValueTask<Found> FindOwnerAsync(IPAddress address, CancellationToken cancellationToken)
    {
        var request = new AddressOwnerRequest
        {
            Token = _settings.Token,
            Datacenter = _settings.Datacenter,
            AllowStale = _settings.AllowStale,
            Address = address.ToString(),
        };
        var result = await CallAsync(CatalogMethods.AddressOwner, request, cancellationToken);
        if (!result.TryGet(out var owner, out var error))
        {
            return error.Code == RpcErrorCode.UnknownMethod
                ? await SearchOwnerAsync(request, cancellationToken)
                : new Found(ResponseCode.ServerFailure);
        }

        return owner.Node is { } node ? new Found(ResponseCode.NoError, Node: node)
            : owner.Service.Length > 0 ? new Found(ResponseCode.NoError, ServiceName: owner.Service)
            : new Found(ResponseCode.NameError);
    }

    /// <summary>
    /// Finds the owner of an address at a server that lacks the AddressOwner RPC, as Consul does. Like a Consul
    /// agent, it searches all nodes and then the services.
    /// </summary>
    private async ValueTask<Found> SearchOwnerAsync(AddressOwnerRequest request, CancellationToken cancellationToken)
    {
        var nodes = await link.CallAsync(
            CatalogMethods.ListNodes,
            new DCSpecificRequest
            {
                Token = request.Token,
                Datacenter = request.Datacenter,
                AllowStale = request.AllowStale,
            },
            cancellationToken
        );
        if (nodes.Error is not null)
        {
            return new Found(ResponseCode.ServerFailure);
        }

        foreach (var node in nodes.Value.Nodes ?? [])
        {
            if (IPText.TryParse(node.Address, out var its) && its.ToString() == request.Address)
            {
                return new Found(ResponseCode.NoError, Node: node);
            }
        }

        var services = await link.CallAsync(
            CatalogMethods.ServiceNodes,
            new ServiceSpecificRequest
            {
                Token = request.Token,
                Datacenter = request.Datacenter,
                AllowStale = request.AllowStale,
                ServiceAddress = request.Address,
                IgnoreTaggedAddresses = true,
            },
            cancellationToken
        );

        if (services.Error is not null)
        {
            return new Found(ResponseCode.ServerFailure);
        }

        // A reply from a Consul server also has the instances with such a tagged address, which a reverse lookup
        // ignores.
        return services.Value.ServiceNodes?.FirstOrDefault(it => it.ServiceAddress == request.Address) is { } service
            ? new Found(ResponseCode.NoError, ServiceName: service.ServiceName)
            : new Found(ResponseCode.NameError);
    }

    /// <summary>Calls a server, and repeats the call on the leader if the reply is too stale.</summary>
    private ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        var response = link.CallAsync(method, request, cancellationToken);
        if (!response.IsCompletedSuccessfully)
        {
            return CallAgainAsync(response, method, request, cancellationToken);
        }

        // Nearly all replies are synchronous and fresh. This path avoids an async state machine for them.
        var result = response.Result;
        return IsTooOld(request, result)
            ? CallAgainAsync(ValueTask.FromResult(result), method, request, cancellationToken)
            : ValueTask.FromResult(result);
    }

    private async ValueTask<RpcResult<TReply>> CallAgainAsync<TRequest, TReply>(
        ValueTask<RpcResult<TReply>> response,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        var result = await response;
        return IsTooOld(request, result)
            // The cast is safe, because a copy of a record keeps its runtime type.
            ? await link.CallAsync(method, (TRequest)(request with { AllowStale = false }), cancellationToken)
            : result;
    }

    private bool IsTooOld<TReply>(QueryOptions request, RpcResult<TReply> result)
        where TReply : QueryMeta
    {
        if (!request.AllowStale || result.Error is not null)
        {
            return false;
        }

        var age = result.Value.LastContact.ToTimeSpan();
        var isTooOld = age > _settings.StaleMax;
        if (age > StaleMin && !isTooOld)
        {
            metrics.UsedStale();
        }

        return isTooOld;
    }

    /// <summary>Maps a missing object or an unknown datacenter to NXDOMAIN, and any other error to SERVFAIL.</summary>
    private static ResponseCode ToCode(RpcError error) =>
        error.Code is RpcErrorCode.NotFound or RpcErrorCode.UnknownDatacenter
            ? ResponseCode.NameError
            : ResponseCode.ServerFailure;
}
