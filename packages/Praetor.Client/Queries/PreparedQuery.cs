namespace Praetor.Client;

/// <summary>A stored search for instances.</summary>
public sealed partial class PreparedQuery
{
    /// <summary>Given by the servers; null in a new query.</summary>
    public string? Id { get; set; }

    /// <summary>Makes the query available as <c>NAME.query.consul</c>.</summary>
    public required string Name { get; set; }

    /// <summary>Which instances are found.</summary>
    public required ServiceQuery Service { get; set; }
}

/// <summary>The instances that a prepared query finds. Critical ones are always left out.</summary>
public sealed partial class ServiceQuery
{
    /// <summary>The name of the service.</summary>
    public required string Service { get; set; }

    /// <summary>Whether instances with a warning are left out too.</summary>
    public bool OnlyPassing { get; set; }

    /// <summary>Tags that an instance must have, or with a leading <c>!</c> must not have.</summary>
    public IReadOnlyList<string> Tags
    {
        get => field ?? [];
        set;
    }

    /// <summary>Where to search if this datacenter has no instance; null means nowhere.</summary>
    public QueryFailover? Failover { get; set; }
}

/// <summary>The other datacenters that a prepared query searches.</summary>
public sealed partial class QueryFailover
{
    /// <summary>How many of the nearest are searched first.</summary>
    public int NearestN { get; set; }

    /// <summary>Searched after those, in this order.</summary>
    public IReadOnlyList<string> Datacenters
    {
        get => field ?? [];
        set;
    }
}

/// <summary>What a prepared query found.</summary>
public sealed partial class PreparedQueryResult
{
    /// <summary>The datacenter of the instances.</summary>
    public string Datacenter
    {
        get => field ?? "";
        init;
    }

    /// <summary>The healthy instances; empty if there are none.</summary>
    public IReadOnlyList<ServiceEntry> Nodes
    {
        get => field ?? [];
        init;
    }
}
