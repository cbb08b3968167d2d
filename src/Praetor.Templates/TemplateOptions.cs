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
    /// How many pipelines and bodies an execution may run, each repetition counted; more are an error. It bounds the
    /// run time for a caller that has no clock, with the same outcome on every machine. By default there is no limit.
    /// </summary>
    public long StepsMax { get; init; } = long.MaxValue;
}

/// <summary>The values of Go's option <c>missingkey</c>.</summary>
public enum MissingKey
{
    /// <summary>No value, which prints as <c>&lt;no value&gt;</c>; a field of it is no value either.</summary>
    NoValue,

    /// <summary>The zero value of the map's elements.</summary>
    Zero,

    /// <summary>The execution fails with "map has no entry for key".</summary>
    Error,
}
