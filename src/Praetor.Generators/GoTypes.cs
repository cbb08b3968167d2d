namespace Praetor.Generators;

/// <summary>What Go calls a type in its error texts.</summary>
internal static class GoTypes
{
    public static string GetName(TypeModel type) =>
        type.Kind switch
        {
            TypeKindModel.Text or TypeKindModel.Key => "string",
            TypeKindModel.Boolean => "bool",
            TypeKindModel.Nullable => GetName(type.Element!),
            TypeKindModel.Signed32 => "int",
            TypeKindModel.Unsigned32 => "uint",
            TypeKindModel.Signed64 => "int64",
            TypeKindModel.Unsigned64 => "uint64",
            TypeKindModel.Real32 => "float32",
            TypeKindModel.Real => "float64",
            TypeKindModel.Duration => "time.Duration",
            TypeKindModel.Time => "time.Time",
            TypeKindModel.Bytes => "[]uint8",
            TypeKindModel.Untyped => "interface {}",
            TypeKindModel.List => "[]" + GetName(type.Element!),
            TypeKindModel.Map => "map[string]" + GetName(type.Element!),
            _ => "structs." + Simple(type.Name),
        };

    private static string Simple(string name) => name.Substring(name.LastIndexOf('.') + 1).TrimEnd('?');
}
