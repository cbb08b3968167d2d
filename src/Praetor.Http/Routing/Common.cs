namespace Praetor.Http.Routing;

/// <summary>The groups of query parameters that many routes declare. Each group includes the previous one.</summary>
internal static class Common
{
    /// <summary>A read in any datacenter, with a choice of the consistency mode.</summary>
    public const string Read = "dc stale consistent";

    /// <summary>A read that can wait for a change, and whose staleness can be limited.</summary>
    public const string Blocking = $"{Read} max_stale index wait";

    /// <summary>A read of the catalog or of health checks.</summary>
    public const string Catalog = $"{Blocking} leader filter peer";

    /// <summary>A read of the instances of a service.</summary>
    public const string Instances = $"{Catalog} cached near node-meta tag merge-central-config";
}
