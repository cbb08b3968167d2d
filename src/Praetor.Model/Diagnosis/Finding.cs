using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.Diagnosis;

/// <summary>Something that an operator should repair or know.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record Finding
{
    /// <summary>The severity of a finding that needs no repair, and does not change an exit code.</summary>
    public const string Note = "note";

    /// <summary>
    /// The severity, which is <c>critical</c>, <c>warning</c>, or <c>note</c> if nothing needs to be repaired.
    /// </summary>
    public string Severity { get; init; } = "";

    /// <summary>A fixed name for scripts, such as <c>no-leader</c>.</summary>
    public string Kind { get; init; } = "";

    /// <summary>A description of what is wrong.</summary>
    public string Problem { get; init; } = "";

    /// <summary>What to do to solve the problem.</summary>
    public string Remedy { get; init; } = "";

    /// <summary>The evidence, such as the output of a check or the last error of a proxy.</summary>
    [JsonField(OmitEmpty = true)]
    public string Detail { get; init; } = "";

    /// <summary>The service that the finding is about. For calls, this is the destination.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <summary>The calling service, if the finding is about calls.</summary>
    [JsonField(OmitEmpty = true)]
    public string Source { get; init; } = "";

    /// <summary>
    /// Whether the destination of these calls may only pass on a fault, for example of its own upstream. It is false if
    /// a proxy has seen the cause.
    /// </summary>
    [JsonField(Ignore = true)]
    public bool MayBeSymptom { get; init; }

    /// <summary>The node that the finding is about.</summary>
    [JsonField(OmitEmpty = true)]
    public string Node { get; init; } = "";

    /// <summary>How many of the instances, sidecars or voting servers are healthy.</summary>
    [JsonField(OmitEmpty = true)]
    public int Healthy { get; init; }

    /// <summary>How many instances, sidecars or voting servers there should be.</summary>
    [JsonField(OmitEmpty = true)]
    public int Total { get; init; }

    /// <summary>The time at which a service, a server or a node was lost, in the format of RFC 3339.</summary>
    [JsonField(OmitEmpty = true)]
    public string Since { get; init; } = "";

    /// <summary>The health check that causes the finding.</summary>
    [JsonField(OmitEmpty = true)]
    public HealthCheck? Cause { get; init; }

    /// <summary>The ID with which you can dismiss the finding. Only a loss or a departure has an ID.</summary>
    [JsonField(OmitEmpty = true)]
    public string ID { get; init; } = "";
}
