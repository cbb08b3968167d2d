namespace Praetor.Model.Watches;

/// <summary>
/// The query of a watch, from the <c>watch</c> command or from <c>watches</c> in a configuration file.
/// </summary>
public sealed record WatchQuery
{
    /// <summary>
    /// The kind: <c>key</c>, <c>keyprefix</c>, <c>services</c>, <c>nodes</c>, <c>service</c>, <c>checks</c>,
    /// <c>event</c> and so on.
    /// </summary>
    public required string Type { get; init; }

    /// <summary>The key, for the type <c>key</c>.</summary>
    public string Key { get; private init; } = "";

    /// <summary>The prefix of the keys, for the type <c>keyprefix</c>.</summary>
    public string Prefix { get; private init; } = "";

    /// <summary>The name of the service, for the types <c>service</c>, <c>checks</c> and <c>connect_leaf</c>.</summary>
    public string Service { get; private init; } = "";

    /// <summary>The tags that instances must have, for the type <c>service</c>.</summary>
    public IReadOnlyList<string> Tags { get; private init; } = [];

    /// <summary>Whether instances with checks that do not pass are left out, for the type <c>service</c>.</summary>
    public bool IsPassingOnly { get; private init; }

    /// <summary>The status of the checks, for the type <c>checks</c>; empty for all.</summary>
    public string State { get; private init; } = "";

    /// <summary>The name of the events, for the type <c>event</c>; empty for all.</summary>
    public string Name { get; private init; } = "";

    /// <summary>The ID of the service on this agent, for the type <c>agent_service</c>.</summary>
    public string ServiceId { get; private init; } = "";

    /// <summary>The expression that results must match; empty for all.</summary>
    public string Filter { get; private init; } = "";

    /// <summary>Reads the query from a watch's parameters, and rejects any that remain unread.</summary>
    /// <returns>Null if the parameters are invalid. Their <c>Fault</c> then has the error.</returns>
    public static WatchQuery? Read(WatchParameters parameters)
    {
        var type = parameters.Text("type");
        if (type.Length == 0)
        {
            parameters.Reject("Watch type must be specified");
        }

        if (Read(type, parameters) is not { } query)
        {
            parameters.Reject($"Unsupported watch type: {type}");
            return null;
        }

        parameters.End();
        return parameters.Fault is null ? query : null;
    }

    private static WatchQuery? Read(string type, WatchParameters read)
    {
        var query = new WatchQuery { Type = type };
        return type switch
        {
            "key" => query with { Key = read.Required("key", "key") },
            "keyprefix" => query with { Prefix = read.Required("prefix", "prefix") },
            "services" or "nodes" => query with { Filter = read.Text("filter") },
            "service" => query with
            {
                Service = read.Required("service", "service"),
                Tags = read.Texts("tag"),
                IsPassingOnly = read.Truth("passingonly"),
                Filter = read.Text("filter"),
            },
            "checks" => Checks(query, read),
            "event" => query with { Name = read.Text("name") },
            "connect_roots" => query,
            // Consul does not require these two.
            "connect_leaf" => query with { Service = read.Text("service") },
            "agent_service" => query with { ServiceId = read.Text("service_id") },
            _ => null,
        };
    }

    private static WatchQuery Checks(WatchQuery query, WatchParameters read)
    {
        var (service, state) = (read.Text("service"), read.Text("state"));
        if (service.Length > 0 && state.Length > 0)
        {
            read.Reject("Cannot specify service and state");
        }

        return query with
        {
            Service = service,
            State = state,
            Filter = read.Text("filter"),
        };
    }
}
