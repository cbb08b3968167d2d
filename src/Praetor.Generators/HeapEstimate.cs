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
        text.Line($"var bytes = HeapSize.OfObject({record.Fields.Count()});");
        foreach (var size in record.Fields.Select(it => SizeOf(it.Type, "this." + it.Property)).Where(it => it != "0"))
        {
            text.Line($"bytes += {size};");
        }

        text.Line("return bytes;").Close();
    }

    private static string SizeOf(TypeModel type, string value) =>
        type.Kind switch
        {
            TypeKindModel.Text => $"HeapSize.OfText({value})",
            TypeKindModel.Key => $"HeapSize.OfBytes({value}.Length)",
            TypeKindModel.Bytes => $"HeapSize.OfBytes({value}?.Length ?? 0)",
            TypeKindModel.Untyped => $"HeapSize.OfDynamic({value})",
            TypeKindModel.Record => $"{value}?.HeapBytes() ?? 0",
            TypeKindModel.List => $"HeapSize.OfList({value}, static it => {SizeOf(type.Element!, "it")})",
            TypeKindModel.Map => $"HeapSize.OfMap({value}, static it => {SizeOf(type.Element!, "it")})",
            _ => "0",
        };
}
