namespace Praetor.Generators;

/// <summary>
/// Generates a record's method <c>HeapBytes</c>. The method is not part of an interface, so the executable keeps it
/// only for records that are measured.
/// </summary>
internal static class HeapEstimate
{
    public static void Write(SourceText text, RecordModel record)
    {
        text.Line("");
        text.Line(
            "/// <summary>About how much memory the record takes, with all that it refers to, shared or not.</summary>"
        );
        text.Open("public long HeapBytes()");
        text.Line("if (ReferenceEquals(this, Empty)) return 0;");
        text.Line($"var bytes = HeapSize.EstimateObject({record.Fields.Count()});");
        foreach (
            var size in record.Fields.Select(it => EmitSize(it.Type, "this." + it.Property)).Where(it => it != "0")
        )
        {
            text.Line($"bytes += {size};");
        }

        text.Line("return bytes;").Close();
    }

    private static string EmitSize(TypeModel type, string value) =>
        type.Kind switch
        {
            TypeKindModel.Text => $"HeapSize.EstimateText({value})",
            TypeKindModel.Key => $"HeapSize.EstimateBytes({value}.Length)",
            TypeKindModel.Bytes => $"HeapSize.EstimateBytes({value}?.Length ?? 0)",
            TypeKindModel.Untyped => $"HeapSize.EstimateDynamic({value})",
            TypeKindModel.Record => $"{value}?.HeapBytes() ?? 0",
            TypeKindModel.List => $"HeapSize.EstimateList({value}, static it => {EmitSize(type.Element!, "it")})",
            TypeKindModel.Map => $"HeapSize.EstimateMap({value}, static it => {EmitSize(type.Element!, "it")})",
            _ => "0",
        };
}
