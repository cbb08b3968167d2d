using Microsoft.CodeAnalysis;

namespace Praetor.Generators;

/// <summary>Makes a <see cref="RecordModel"/> out of the compiler's symbols.</summary>
internal static class RecordReading
{
    private const string Wire = "Praetor.Foundation.Wire.";
    public const string WireRecord = Wire + "WireRecordAttribute";
    public const string JsonRecord = Wire + "JsonRecordAttribute";
    private const string Filters = "Praetor.Foundation.Filters.";

    public static readonly SymbolDisplayFormat FullName =
        SymbolDisplayFormat.FullyQualifiedFormat.WithMiscellaneousOptions(
            SymbolDisplayMiscellaneousOptions.UseSpecialTypes
                | SymbolDisplayMiscellaneousOptions.IncludeNullableReferenceTypeModifier
        );

    public static RecordModel Read(GeneratorAttributeSyntaxContext context, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var symbol = (INamedTypeSymbol)context.TargetSymbol;
        var json = Attribute(symbol, JsonRecord);
        return new RecordModel(
            symbol.ContainingNamespace.ToDisplayString(),
            symbol.Name,
            Attribute(symbol, WireRecord) is not null,
            json is not null,
            Attribute(symbol, Filters + "FilterRecordAttribute") is not null,
            Attribute(symbol, "Praetor.Foundation.Decoding.ShapedRecordAttribute") is not null,
            Text(json, "GoType") ?? "structs." + symbol.Name,
            Flag(json, "DecodesItself"),
            Flag(json, "IgnoresUnknown"),
            new EquatableList<string>(Texts(json, "Ignores")),
            new EquatableList<FieldModel>(Fields(symbol)),
            new EquatableList<FieldModel>(JsonFields(symbol))
        );
    }

    /// <summary>The members of the JSON object. An inlined property is replaced by the fields of its record.</summary>
    private static IEnumerable<FieldModel> JsonFields(INamedTypeSymbol record)
    {
        foreach (var property in Properties(record))
        {
            var json = Attribute(property, Wire + "JsonFieldAttribute");
            if (!Flag(json, "Inline"))
            {
                yield return Field(property);
                continue;
            }

            var except = Texts(json, "Except").ToArray();
            foreach (var inner in Properties((INamedTypeSymbol)property.Type).Select(Field))
            {
                if (!except.Contains(inner.Property))
                {
                    var aliases = inner.Json.Aliases.Concat(inner.Json.InlinedAliases);
                    yield return inner with
                    {
                        Owner = property.Name,
                        Json = inner.Json with { Aliases = new EquatableList<string>(aliases) },
                    };
                }
            }
        }
    }

    /// <summary>
    /// Lists the record's own properties before those of its base record. Go has the same order when an embedded struct
    /// comes last.
    /// </summary>
    private static IEnumerable<FieldModel> Fields(INamedTypeSymbol record) => Properties(record).Select(Field);

    private static IEnumerable<IPropertySymbol> Properties(INamedTypeSymbol record)
    {
        for (var type = record; type is not null; type = type.BaseType)
        {
            foreach (var property in type.GetMembers().OfType<IPropertySymbol>())
            {
                if (!property.IsStatic && property.SetMethod is { IsInitOnly: true })
                {
                    yield return property;
                }
            }
        }
    }

    private static FieldModel Field(IPropertySymbol property)
    {
        var name = Attribute(property, Wire + "FieldNameAttribute");
        var wire = Attribute(property, Wire + "WireFieldAttribute");
        var json = Attribute(property, Wire + "JsonFieldAttribute");
        var filter = Attribute(property, Filters + "FilterFieldAttribute");
        var type = Type(property.Type);
        return new FieldModel(
            property.Name,
            name?.ConstructorArguments[0].Value as string ?? property.Name,
            type,
            new WireRules(Flag(wire, "Ignore"), Flag(wire, "OmitEmpty"), Text(wire, "Codec")),
            new JsonRules(
                Flag(json, "Ignore"),
                Flag(json, "OmitEmpty"),
                Text(json, "GoType") ?? GoTypes.GetName(type),
                DurationForm(json),
                new EquatableList<string>(Texts(json, "Aliases")),
                new EquatableList<string>(Texts(json, "InlinedAliases"))
            )
        )
        {
            JsonSpelling = Text(json, "Spelling"),
            IsFilterIgnored = Flag(filter, "Ignore"),
            FilterValue = Text(filter, "Value"),
        };
    }

    private static TypeModel Type(ITypeSymbol type)
    {
        var name = type.ToDisplayString(FullName);
        var isNullable = type.NullableAnnotation == NullableAnnotation.Annotated;
        if (type is IArrayTypeSymbol)
        {
            return new TypeModel(TypeKindModel.Bytes, name, isNullable, null);
        }

        var named = (INamedTypeSymbol)type;
        return named.Name switch
        {
            "IReadOnlyList" => new TypeModel(TypeKindModel.List, name, isNullable, Type(named.TypeArguments[0])),
            "IReadOnlyDictionary" => new TypeModel(TypeKindModel.Map, name, isNullable, Type(named.TypeArguments[1])),
            "Nullable" => new TypeModel(TypeKindModel.Nullable, name, true, Type(named.TypeArguments[0])),
            "GoDuration" => new TypeModel(TypeKindModel.Duration, name, false, null),
            "GoTime" => new TypeModel(TypeKindModel.Time, name, false, null),
            "ByteString" => new TypeModel(TypeKindModel.Key, name, false, null),
            _ => new TypeModel(Kind(named.SpecialType), name, isNullable, null),
        };
    }

    private static TypeKindModel Kind(SpecialType type) =>
        type switch
        {
            SpecialType.System_String => TypeKindModel.Text,
            SpecialType.System_Boolean => TypeKindModel.Boolean,
            SpecialType.System_Int32 => TypeKindModel.Signed32,
            SpecialType.System_UInt32 => TypeKindModel.Unsigned32,
            SpecialType.System_Int64 => TypeKindModel.Signed64,
            SpecialType.System_UInt64 => TypeKindModel.Unsigned64,
            SpecialType.System_Single => TypeKindModel.Real32,
            SpecialType.System_Double => TypeKindModel.Real,
            SpecialType.System_Object => TypeKindModel.Untyped,
            _ => TypeKindModel.Record,
        };

    private static AttributeData? Attribute(ISymbol symbol, string name) =>
        symbol.GetAttributes().FirstOrDefault(a => a.AttributeClass?.ToDisplayString() == name);

    private static TypedConstant Argument(AttributeData? attribute, string name) =>
        attribute?.NamedArguments.FirstOrDefault(a => a.Key == name).Value ?? default;

    private static bool Flag(AttributeData? attribute, string name) => Argument(attribute, name).Value is true;

    private static string? Text(AttributeData? attribute, string name) => Argument(attribute, name).Value as string;

    private static IEnumerable<string> Texts(AttributeData? attribute, string name)
    {
        var argument = Argument(attribute, name);
        return argument.Kind == TypedConstantKind.Array ? argument.Values.Select(v => (string)v.Value!) : [];
    }

    private static string DurationForm(AttributeData? attribute) =>
        Argument(attribute, "Duration").Value switch
        {
            1 => "Text",
            2 => "NumberReadsText",
            3 => "LockDelay",
            _ => "Number",
        };
}
