using System.Diagnostics.Metrics;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Server.Queries;

/// <summary>Counts which services clients look up in the catalog. From any thread.</summary>
internal sealed class LookupMetrics(Meter meter)
{
    private readonly Counts _services = new(meter, "service");
    private readonly Counts _proxies = new(meter, "connect");

    /// <summary>Counts a response, unless it is an error.</summary>
    public RpcResult<IndexedServiceNodes> RecordResponse(
        ServiceSpecificRequest request,
        RpcResult<IndexedServiceNodes> result
    )
    {
        if (!result.TryGet(out var reply, out _))
        {
            return result;
        }

        var counts = request.Connect ? _proxies : _services;
        var service = KeyValuePair.Create<string, object?>("service", request.ServiceName);
        counts.Queries.Add(1, service);
        if (request.ServiceTag.Length > 0)
        {
            counts.OneTagQueries.Add(1, service, KeyValuePair.Create<string, object?>("tag", request.ServiceTag));
        }

        if (request.ServiceTags is { Count: > 0 } tags)
        {
            counts.TaggedQueries.Add(
                1,
                service,
                KeyValuePair.Create<string, object?>("tags", string.Join('.', tags.Order(StringComparer.Ordinal)))
            );
        }

        if (reply.ServiceNodes is not { Count: > 0 })
        {
            counts.Missed.Add(1, service);
        }

        return result;
    }

    private sealed class Counts(Meter meter, string kind)
    {
        public Counter<long> Queries { get; } =
            meter.CreateCounter<long>($"catalog.{kind}.query", "{query}", "Queries for the instances of a service");

        public Counter<long> OneTagQueries { get; } =
            meter.CreateCounter<long>(
                $"catalog.{kind}.query-tag",
                "{query}",
                "Queries for the instances of a service that use the single-tag filter of older agents"
            );

        public Counter<long> TaggedQueries { get; } =
            meter.CreateCounter<long>(
                $"catalog.{kind}.query-tags",
                "{query}",
                "Queries for the instances of a service with certain tags"
            );

        public Counter<long> Missed { get; } =
            meter.CreateCounter<long>(
                $"catalog.{kind}.not-found",
                "{query}",
                "Queries for the instances of a service that found none"
            );
    }
}
