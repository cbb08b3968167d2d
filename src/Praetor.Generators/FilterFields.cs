namespace Praetor.Generators;

/// <summary>Writes <c>FilterType</c>: the fields by which filter expressions can select records.</summary>
internal static class FilterFields
{
    private const string Types = "global::Praetor.Foundation.Filters.FilterTypes";
    private const string Field = "global::Praetor.Foundation.Filters.FilterField";

    public static void Write(SourceText text, RecordModel record)
    {
        var type = $"global::Praetor.Foundation.Filters.FilterType<{record.Name}>";
        text.Line("").Line("/// <inheritdoc/>");
        text.Line($"public static {type} FilterType => Selectable.Fields;").Line("");

        // A nested class defers the initialization until the first filter is used.
        text.Open("private static class Selectable");
        text.Line($"public static readonly {type} Fields = {Types}.Record<{record.Name}>(");
        var fields = record.Fields.Where(f => !f.IsFilterIgnored && !ContentComparison.IsIndex(f)).ToArray();
        for (var index = 0; index < fields.Length; index++)
        {
            var field = fields[index];
            var (kind, value) = (EmitType(field.Type), EmitValue(field));
            var comma = index < fields.Length - 1 ? "," : "";
            text.Line(
                $"    new {Field}<{record.Name}, {GetComparedType(field.Type)}>(\"{field.WireName}\", {kind}, static it => {value}){comma}"
            );
        }

        text.Line(");").Close();
    }

    private static string EmitType(TypeModel type) =>
        type.Kind switch
        {
            TypeKindModel.Text => $"{Types}.Text",
            TypeKindModel.Boolean => $"{Types}.Boolean",
            TypeKindModel.Signed32 or TypeKindModel.Signed64 or TypeKindModel.Duration => $"{Types}.Number",
            TypeKindModel.Unsigned32 => $"{Types}.UpTo(uint.MaxValue)",
            TypeKindModel.Unsigned64 => $"{Types}.UpTo(ulong.MaxValue)",
            TypeKindModel.Nullable => EmitType(type.Element!),
            TypeKindModel.List => $"{Types}.CreateList({EmitType(type.Element!)})",
            TypeKindModel.Map => $"{Types}.CreateMap({EmitType(type.Element!)})",
            _ => $"{type.Name.TrimEnd('?')}.FilterType",
        };

    /// <summary>The C# type that values are compared as. All integers are compared with 64 bits.</summary>
    private static string GetComparedType(TypeModel type) =>
        type.Kind switch
        {
            TypeKindModel.Signed32 or TypeKindModel.Signed64 or TypeKindModel.Duration => "long",
            TypeKindModel.Unsigned32 or TypeKindModel.Unsigned64 => "ulong",
            TypeKindModel.Nullable => GetComparedType(type.Element!),
            TypeKindModel.List or TypeKindModel.Map => type.Name.TrimEnd('?') + "?",
            _ => type.Name.TrimEnd('?'),
        };

    /// <summary>The C# expression of a value. A record or number that is absent is compared as the empty one.</summary>
    private static string EmitValue(FieldModel field) =>
        field.Type.Kind switch
        {
            _ when field.FilterValue is { } computed => "it." + computed,
            TypeKindModel.Duration => field.GetValue("it") + ".Nanoseconds",
            TypeKindModel.Nullable when field.Type.Element!.Kind == TypeKindModel.Duration => field.GetValue("it")
                + ".GetValueOrDefault().Nanoseconds",
            TypeKindModel.Nullable => field.GetValue("it") + ".GetValueOrDefault()",
            TypeKindModel.Record when field.Type.IsNullable =>
                $"{field.GetValue("it")} ?? {field.Type.Name.TrimEnd('?')}.Empty",
            _ => field.GetValue("it"),
        };
}
