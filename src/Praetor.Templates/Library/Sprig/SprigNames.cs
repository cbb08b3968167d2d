using System.Diagnostics;
using Praetor.Templates.Functions;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig has many functions under several names. These methods add the further names of a function that the set has.
/// </summary>
internal static class SprigNames
{
    public static FunctionSet Alias(this FunctionSet sprig, string name, string other) =>
        sprig.Add(Get(sprig, name) with { Name = other });

    /// <summary>Adds <c>mustName</c> for functions that fail in both forms.</summary>
    public static FunctionSet AlsoAsMust(this FunctionSet sprig, params string[] names) =>
        names.Aggregate(sprig, static (all, name) => all.Alias(name, MustNameOf(name)));

    /// <summary>
    /// Moves the function to <c>mustName</c>; under its own name it gives the fallback where it would fail.
    /// </summary>
    public static FunctionSet FailingOnlyAsMust(this FunctionSet sprig, string name, object? fallback)
    {
        var strict = Get(sprig, name);
        return sprig
            .AlsoAsMust(name)
            .Add(
                strict with
                {
                    Body = (run, arguments) =>
                    {
                        try
                        {
                            return strict.Body(run, arguments);
                        }
                        catch (TemplateException)
                        {
                            // Sprig documents the fallback as the result for bad input.
                            return fallback;
                        }
                    },
                }
            );
    }

    private static string MustNameOf(string name) => $"must{char.ToUpperInvariant(name[0])}{name[1..]}";

    private static TemplateFunction Get(FunctionSet sprig, string name) =>
        sprig.Find(name) ?? throw new UnreachableException($"The function {name} has not been added.");
}
