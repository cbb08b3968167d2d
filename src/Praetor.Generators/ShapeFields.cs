namespace Praetor.Generators;

/// <summary>
/// Writes <c>Shape</c>: the fields with their types, by which a record is read from configuration files.
/// </summary>
internal static class ShapeFields
{
    private const string Shape = "global::Praetor.Foundation.Decoding.RecordShape";
    private const string Field = "global::Praetor.Foundation.Decoding.FieldShape";
    private const string Value = "global::Praetor.Foundation.Decoding.ValueShape";

    public static void Write(SourceText text, RecordModel record)
    {
        text.Line("").Line("/// <inheritdoc/>");
        text.Line($"public static {Shape} Shape => Shaped.Fields;").Line("");

        // A nested class defers the initialization until the first record is decoded.
        text.Open("private static class Shaped");
        text.Line($"public static readonly {Shape} Fields = new([");
        foreach (var field in record.Fields.Where(IsDecoded))
        {
            var aliases = string.Concat(field.Json.Aliases.Select(alias => $", \"{alias}\""));
            text.Line($"    new {Field}({GetShape(field.Type)}, \"{field.WireName}\"{aliases}),");
        }

        text.Line("]);").Close();
    }

    private static bool IsDecoded(FieldModel field) =>
        !field.Wire.Ignore && !field.Json.Ignore && !ContentComparison.IsIndex(field);

    private static string GetShape(TypeModel type) =>
        type.Kind switch
        {
            TypeKindModel.Text or TypeKindModel.Bytes => $"{Value}.Text",
            TypeKindModel.Boolean => $"{Value}.Boolean",
            TypeKindModel.Signed32 => $"{Value}.Whole(int.MinValue, int.MaxValue)",
            TypeKindModel.Unsigned32 => $"{Value}.Whole(0, uint.MaxValue)",
            TypeKindModel.Signed64 => $"{Value}.Whole(long.MinValue, long.MaxValue)",
            TypeKindModel.Unsigned64 => $"{Value}.Whole(0, ulong.MaxValue)",
            TypeKindModel.Real32 or TypeKindModel.Real => $"{Value}.Real",
            TypeKindModel.Duration => $"{Value}.Duration",
            TypeKindModel.Time => $"{Value}.Time",
            TypeKindModel.Untyped => $"{Value}.Untyped",
            TypeKindModel.Nullable => GetShape(type.Element!),
            TypeKindModel.List => $"{Value}.CreateList({GetShape(type.Element!)})",
            TypeKindModel.Map => $"{Value}.CreateMap({GetShape(type.Element!)})",
            _ => $"{type.Name.TrimEnd('?')}.Shape",
        };
}
