using System.Net;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;

namespace Praetor.Dns.Questions;

/// <summary>What a name refers to.</summary>
internal abstract record Lookup
{
    private Lookup() { }

    /// <summary>A name that does not match the grammar, and gets NXDOMAIN.</summary>
    public sealed record Nothing : Lookup
    {
        public static readonly Nothing Instance = new();
    }

    /// <summary>The instances of a service.</summary>
    /// <param name="PortName">The named port that the instances must have. Empty selects the default port.</param>
    public sealed record Service(ServiceSpecificRequest Request, string PortName = "") : Lookup;

    /// <summary>The execution of a prepared query.</summary>
    public sealed record Query(PreparedQueryExecuteRequest Request) : Lookup;

    /// <summary>The virtual address of a service.</summary>
    public sealed record Virtual(ServiceSpecificRequest Request) : Lookup;

    public sealed record Node(NodeSpecificRequest Request) : Lookup;

    /// <summary>The address that an <c>addr</c> name encodes.</summary>
    public sealed record Address(IPAddress Value) : Lookup;

    /// <summary>The servers of the zone: for its SOA and NS records.</summary>
    public sealed record NameServers(ServiceSpecificRequest Request) : Lookup;

    /// <summary>A reverse lookup. The value is null if the name does not contain a complete address.</summary>
    public sealed record Reverse(IPAddress? Value) : Lookup;

    /// <summary>A zone transfer (AXFR), which is not supported.</summary>
    public sealed record Transfer : Lookup
    {
        public static readonly Transfer Instance = new();
    }
}
