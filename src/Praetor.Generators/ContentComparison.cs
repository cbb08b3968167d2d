namespace Praetor.Generators;

/// <summary>Generates a record's method <c>SameContent</c>.</summary>
internal static class ContentComparison
{
    public static void Write(SourceText text, RecordModel record)
    {
        text.Line("").Line("/// <inheritdoc/>");
        text.Open($"public bool SameContent({record.Name}? other)");
        text.Line("if (ReferenceEquals(this, other)) return true;");
        text.Line("if (other is null) return false;");
        foreach (var field in record.Fields.Where(f => !IsIndex(f)))
        {
            text.Line($"if (!({Same(field.Type, "this." + field.Property, "other." + field.Property)})) return false;");
        }

        text.Line("return true;").Close();
    }

    /// <summary>
    /// Generates the statement that returns a decoded record, or the shared empty record if both are equal. This saves
    /// memory, because most instances have no proxy settings and most checks have no definition. A record with Raft
    /// indexes is never shared.
    /// </summary>
    public static string SharesEmpty(RecordModel record) =>
        record.Fields.Any(f => IsIndex(f)) ? "return record;" : "return record.SameContent(Empty) ? Empty : record;";

    public static bool IsIndex(FieldModel field) => field.Property is "CreateIndex" or "ModifyIndex";

    private static string Same(TypeModel type, string left, string right) =>
        type.Kind switch
        {
            TypeKindModel.Record => type.IsNullable
                ? $"{left} is null ? {right} is null : {left}.SameContent({right})"
                : $"{left}.SameContent({right})",
            TypeKindModel.Bytes => $"ContentEquality.Bytes({left}, {right})",
            TypeKindModel.Untyped => $"ContentEquality.Dynamic({left}, {right})",
            TypeKindModel.List =>
                $"ContentEquality.Lists({left}, {right}, static (a, b) => {Same(type.Element!, "a", "b")})",
            TypeKindModel.Map =>
                $"ContentEquality.Maps({left}, {right}, static (a, b) => {Same(type.Element!, "a", "b")})",
            TypeKindModel.Real32 or TypeKindModel.Real => $"{left}.Equals({right})",
            _ => $"{left} == {right}",
        };
}
