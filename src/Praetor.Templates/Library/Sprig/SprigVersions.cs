using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig's semantic versions, and the methods of their values: https://masterminds.github.io/sprig/semver.html.
/// </summary>
internal static class SprigVersions
{
    private static readonly FunctionSet Methods = new();
    private static readonly GoType StructType = new("semver.Version", GoKind.Struct)
    {
        Methods = Methods,
        JsonForm = static it => ToVersion(it).ToString(),
    };
    private static readonly GoType PointerType = StructType with { Name = "*semver.Version", Kind = GoKind.Pointer };

    // The methods refer to the types above, so they are added after those types are initialized.
    static SprigVersions()
    {
        Add("String", static it => it.ToString());
        Add("Original", static it => it.Original);
        Add("Major", static it => it.Major);
        Add("Minor", static it => it.Minor);
        Add("Patch", static it => it.Patch);
        Add("Prerelease", static it => it.Prerelease);
        Add("Metadata", static it => it.Metadata);
        Add("IncMajor", static it => Next(it, new(unchecked(it.Major + 1), 0, 0)));
        Add("IncMinor", static it => Next(it, new(it.Major, unchecked(it.Minor + 1), 0)));
        Add(
            "IncPatch",
            static it =>
                Next(it, new(it.Major, it.Minor, it.Prerelease.Length > 0 ? it.Patch : unchecked(it.Patch + 1)))
        );
        AddChange("SetPrerelease", static (it, text) => it with { Prerelease = text });
        AddChange("SetMetadata", static (it, text) => it with { Metadata = text });
        AddComparison("Compare", static order => (nint)order);
        AddComparison("Equal", static order => order == 0);
        AddComparison("LessThan", static order => order < 0);
        AddComparison("LessThanEqual", static order => order <= 0);
        AddComparison("GreaterThan", static order => order > 0);
        AddComparison("GreaterThanEqual", static order => order >= 0);
    }

    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add("semver", static (string text) => new GoNamed(PointerType, SemanticVersion.Read(text)))
            .Add("semverCompare", static (string range, string version) => VersionRange.Contains(range, version));

    private static SemanticVersion ToVersion(object? value) =>
        (value as GoNamed)?.Value as SemanticVersion
        ?? throw new TemplateException("runtime error: invalid memory address or nil pointer dereference");

    private static GoNamed Next(SemanticVersion before, SemanticVersion next) =>
        new(StructType, SemanticVersion.Read((before.Original.StartsWith('v') ? "v" : "") + next));

    private static void Add(string name, Func<SemanticVersion, object> body) =>
        Methods.Add(new TemplateFunction(name, [], (_, all) => body(ToVersion(all[0]))));

    private static void AddChange(string name, Func<SemanticVersion, string, SemanticVersion> change) =>
        Methods.Add(
            new TemplateFunction(
                name,
                [GoType.String],
                (_, all) => Next(ToVersion(all[0]), change(ToVersion(all[0]), Casts.Text(all[1])))
            )
        );

    private static void AddComparison(string name, Func<int, object> result) =>
        Methods.Add(
            new TemplateFunction(name, [PointerType], (_, all) => result(ToVersion(all[0]).Compare(ToVersion(all[1]))))
        );
}
