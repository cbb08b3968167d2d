using Praetor.Foundation.Filters;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Tests.AntiEntropy;

/// <summary>
/// A naive catalog of one node behind the link: what was registered is there, what was deregistered is not. It can fail
/// before it does what it is asked, or after.
/// </summary>
internal sealed class FakeCatalog(Random random, TimeProvider time) : IServerLink
{
    public Node? Node { get; set; }

    public SortedDictionary<string, NodeService> Services { get; } = new(StringComparer.Ordinal);

    public SortedDictionary<string, HealthCheck> Checks { get; } = new(StringComparer.Ordinal);

    /// <summary>How often a call fails, from 0 to 1.</summary>
    public double FailureShare { get; set; }

    /// <summary>What calls fail with.</summary>
    public RpcErrorCode FailsWith { get; set; } = RpcErrorCode.Unavailable;

    /// <summary>How long a call waits for a leader before it fails; zero while there is a leader.</summary>
    public TimeSpan HoldsFor { get; set; }

    /// <summary>Whether the server has not applied its log yet, so that stale reads find nothing.</summary>
    public bool IsStarting { get; set; }

    /// <summary>The names of the services whose registration is rejected.</summary>
    public SortedSet<string> Rejected { get; } = new(StringComparer.Ordinal);

    /// <summary>The tokens whose writes are denied.</summary>
    public SortedSet<string> DeletedTokens { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether the node is healthy, so that its name is denied to another ID.</summary>
    public bool IsNameReserved { get; set; }

    /// <summary>What rejections are.</summary>
    public RpcErrorCode RejectsWith { get; set; } = RpcErrorCode.PermissionDenied;

    /// <summary>All that was asked, by method.</summary>
    public List<object> Requests { get; } = [];

    /// <summary>Whether the reply to every read without a filter is too long.</summary>
    public bool HasNoRoomForReplies { get; set; }

    /// <summary>Whether every read gets the error of a rate limit.</summary>
    public bool LimitsReads { get; set; }

    /// <summary>Called when a request has arrived, before the catalog handles it.</summary>
    public Action? OnRequest { get; set; }

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (LimitsReads && method.IsRead)
        {
            return RpcError.FromReply(WellKnownErrors.RateLimited);
        }

        if (HasNoRoomForReplies && request is QueryOptions { Filter: "" })
        {
            return RpcError.FromReply(WellKnownErrors.CallPrefix + WellKnownErrors.ReplyTooLong);
        }

        await Task.Delay(TimeSpan.FromMilliseconds(random.Next(1, 20)), time, cancellationToken);
        Requests.Add(request!); // No caller passes null.
        OnRequest?.Invoke();
        if (HoldsFor > TimeSpan.Zero)
        {
            await Task.Delay(HoldsFor, time, cancellationToken);
            return Failure();
        }

        if (random.NextDouble() < FailureShare)
        {
            return Failure();
        }

        var reply = Respond(method, request!);
        // The response may be lost although the thing is done.
        return random.NextDouble() < FailureShare ? Failure()
            : reply is RpcError rejection ? rejection
            : (TReply)reply;
    }

    private RpcError Failure() => new(FailsWith, "the link failed");

    private object Respond(RpcMethod method, object request)
    {
        switch (request)
        {
            case RegisterRequest write when DeletedTokens.Contains(write.Token):
            case DeregisterRequest removal when DeletedTokens.Contains(removal.Token):
                return RpcError.TokenNotFound;
            case RegisterRequest register:
                return Register(register);
            case DeregisterRequest deregister:
                Deregister(deregister);
                return new EmptyReply();
            case NodeSpecificRequest { AllowStale: true } when IsStarting:
                return method == HealthMethods.NodeChecks ? new IndexedHealthChecks() : new IndexedNodeServiceList();
            case NodeSpecificRequest read:
                return method == HealthMethods.NodeChecks ? Checked(read.Filter) : Listed(read.Filter);
            default:
                throw new InvalidOperationException($"The agent does not ask this of its own accord: {request}");
        }
    }

    private IndexedNodeServiceList Listed(string filter) =>
        new()
        {
            NodeServices = new NodeServiceList { Node = Node, Services = Matching(filter, Services.Values) },
        };

    private IndexedHealthChecks Checked(string filter) => new() { HealthChecks = Matching(filter, Checks.Values) };

    private static IReadOnlyList<T> Matching<T>(string text, IEnumerable<T> records)
        where T : IFilterRecord<T> =>
        RecordFilter.TryRead<T>(text, CancellationToken.None, out var filter, out var fault)
            ? filter.Apply([.. records])
            : throw new InvalidOperationException(fault.Message);

    private object Register(RegisterRequest request)
    {
        if (request.Service is { } rejected && Rejected.Contains(rejected.Service))
        {
            return new RpcError(RejectsWith, WellKnownErrors.PermissionDenied);
        }

        if (IsNameReserved && !request.SkipNodeUpdate && Node?.ID != request.ID)
        {
            return new RpcError(RejectsWith, "Node name n is reserved");
        }

        if (Node is null || !request.SkipNodeUpdate)
        {
            Node = new Node
            {
                ID = request.ID,
                Name = request.Node,
                Address = request.Address,
                TaggedAddresses = request.TaggedAddresses,
                Meta = request.NodeMeta,
            };
        }

        if (request.Service is { } service)
        {
            Services[service.ID] = service;
        }

        foreach (var check in (request.Checks ?? []).Concat(request.Check is { } only ? [only] : []))
        {
            if (check.ServiceID.Length > 0 && !Services.ContainsKey(check.ServiceID))
            {
                return new RpcError(RpcErrorCode.Invalid, "failed inserting check: Missing service registration");
            }

            Checks[check.CheckID] = check;
        }

        return new EmptyReply();
    }

    private void Deregister(DeregisterRequest request)
    {
        if (request.ServiceID.Length == 0)
        {
            Checks.Remove(request.CheckID);
            return;
        }

        Services.Remove(request.ServiceID);
        foreach (var check in Checks.Values.Where(it => it.ServiceID == request.ServiceID).ToList())
        {
            Checks.Remove(check.CheckID);
        }
    }
}
