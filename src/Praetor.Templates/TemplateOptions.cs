namespace Praetor.Templates;

/// <summary>How a <see cref="Template"/> is read and executed. The defaults are Go's.</summary>
public sealed record TemplateOptions
{
    /// <summary>Names the template in errors, and for <c>{{template}}</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary>Begins an action; not empty.</summary>
    public string LeftDelimiter { get; init; } = "{{";

    /// <summary>Ends an action; not empty.</summary>
    public string RightDelimiter { get; init; } = "}}";

    /// <summary>What <c>.name</c> gives for a map without that key.</summary>
    public MissingKey MissingKey { get; init; }

    /// <summary>
    /// The maximum number of pipelines and bodies that an execution may run before it fails. Each loop iteration
    /// counts. This limits the run time without a clock, so the outcome is the same on every host. By default there is
    /// no limit.
    /// </summary>
    public long StepsMax { get; init; } = long.MaxValue;
}

/// <summary>The values of Go's option <c>missingkey</c>.</summary>
public enum MissingKey
{
    /// <summary>
    /// The result is a missing value, which prints as <c>&lt;no value&gt;</c>. Its fields are missing values too.
    /// </summary>
    NoValue,

    /// <summary>The zero value of the map's elements.</summary>
    Zero,

    /// <summary>The execution fails with "map has no entry for key".</summary>
    Error,
}
