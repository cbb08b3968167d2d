using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Formats;

/// <summary>The conversion of values that the YAML and TOML printers share.</summary>
internal static class DocumentValues
{
    /// <summary>
    /// Converts a value of a named type to the scalar or <see cref="Times.Moment"/> to write, and a nil pointer to
    /// null. Returns any other value unchanged.
    /// </summary>
    public static object? ToPlain(object? value) =>
        value switch
        {
            GoObject time when time.Type == TimeValues.TimeType => TimeValues.ToMoment(time),
            GoNamed { Value: string digits } number when number.Type == JsonValues.NumberType => YamlScalars.Resolve(
                digits
            ),
            GoNamed named when named.Type == TimeValues.DurationType || named.Type.Underlying is null =>
                GoFormat.ToText(named),
            GoStruct { IsNil: true } => null,
            _ => GoValues.ToScalar(value),
        };
}
