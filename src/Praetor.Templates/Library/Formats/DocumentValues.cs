using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Formats;

/// <summary>What YAML and TOML have in common in how they see a value.</summary>
internal static class DocumentValues
{
    /// <summary>
    /// A named value as the number, string or <see cref="Times.Moment"/> that is written for it; any other value as it
    /// is.
    /// </summary>
    public static object? PlainOf(object? value) =>
        value switch
        {
            GoObject time when time.Type == TimeValues.TimeType => TimeValues.MomentOf(time),
            GoNamed { Value: string digits } number when number.Type == JsonValues.NumberType => YamlScalars.Resolve(
                digits
            ),
            GoNamed named when named.Type == TimeValues.DurationType || named.Type.Underlying is null =>
                GoFormat.TextOf(named),
            GoStruct { IsNil: true } => null,
            _ => GoValues.ScalarOf(value),
        };
}
