using Praetor.Foundation.Ids;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Basics;
using Praetor.Templates.Library.Formats;
using Praetor.Templates.Library.Sprig;

namespace Praetor.Templates.Library;

/// <summary>The clock, time zone and source of randomness that the library's functions use.</summary>
/// <param name="Now">Gives the current time, for <c>sprig_ago</c> and the validity of certificates.</param>
/// <param name="LocalZone">The time zone for parsed times that do not specify a zone.</param>
/// <param name="Entropy">For keys, salts and random numbers.</param>
public sealed record LibraryInputs(Func<DateTimeOffset> Now, TimeZoneInfo LocalZone, IEntropy Entropy);

/// <summary>The functions of consul-template that need no server and no file, including those of Sprig.</summary>
public static class TemplateLibrary
{
    /// <summary>
    /// Adds all functions of the library, and returns the set. The functions are thread-safe if the inputs are.
    /// </summary>
    public static FunctionSet AddTo(FunctionSet functions, LibraryInputs inputs)
    {
        TextFunctions.AddTo(functions);
        CollectionFunctions.AddTo(functions);
        Arithmetic.AddTo(functions);
        FormatFunctions.AddTo(functions);
        foreach (var function in SprigFunctions(inputs).All)
        {
            functions.Add(function with { Name = "sprig_" + function.Name });
        }

        return functions;
    }

    /// <summary>
    /// The functions of https://masterminds.github.io/sprig/ that consul-template offers, under Sprig's names.
    /// </summary>
    private static FunctionSet SprigFunctions(LibraryInputs inputs)
    {
        var sprig = new FunctionSet();
        SprigStrings.AddTo(sprig);
        SprigNumbers.AddTo(sprig);
        SprigLogic.AddTo(sprig);
        SprigLists.AddTo(sprig);
        SprigMaps.AddTo(sprig);
        SprigFormats.AddTo(sprig);
        SprigPatterns.AddTo(sprig);
        SprigPaths.AddTo(sprig);
        SprigUrls.AddTo(sprig);
        SprigVersions.AddTo(sprig);
        SprigTimes.AddTo(sprig, inputs);
        SprigRandom.AddTo(sprig, inputs.Entropy);
        SprigSecrets.AddTo(sprig, inputs.Entropy);
        SprigCertificates.AddTo(sprig, inputs);
        return sprig;
    }
}
