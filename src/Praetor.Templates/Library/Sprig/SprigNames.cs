using System.Diagnostics;
using Praetor.Templates.Functions;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Adds aliases for functions that are already in a set. Many Sprig functions have several names.</summary>
internal static class SprigNames
{
    public static FunctionSet Alias(this FunctionSet sprig, string name, string other) =>
        sprig.Add(Get(sprig, name) with { Name = other });

    /// <summary>Adds the alias <c>mustName</c> for functions that report errors under both names.</summary>
    public static FunctionSet AlsoAsMust(this FunctionSet sprig, params string[] names) =>
        names.Aggregate(sprig, static (all, name) => all.Alias(name, ToMustName(name)));

    /// <summary>
    /// Registers the function as <c>mustName</c>, and makes the original name return the fallback instead of failing.
    /// An exceeded limit still fails, because Sprig would have returned a result.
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
                        catch (TemplateException failure) when (!failure.IsLimitExceeded)
                        {
                            // Sprig documents the fallback as the result for bad input.
                            return fallback;
                        }
                    },
                }
            );
    }

    private static string ToMustName(string name) => $"must{char.ToUpperInvariant(name[0])}{name[1..]}";

    private static TemplateFunction Get(FunctionSet sprig, string name) =>
        sprig.Find(name) ?? throw new UnreachableException($"The function {name} has not been added.");
}
