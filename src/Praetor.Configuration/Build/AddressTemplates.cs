using Praetor.Foundation.Network;
using Praetor.Templates;
using Praetor.Templates.Functions;

namespace Praetor.Configuration.Build;

/// <summary>
/// Expands go-sockaddr templates, which are Go templates with functions that choose among the host's addresses:
/// https://pkg.go.dev/github.com/hashicorp/go-sockaddr/template. The dot is the list of all addresses.
/// </summary>
public sealed class AddressTemplates(IHostNetwork network)
{
    // Allows 100 actions for each of 10,000 addresses. An endless loop then fails the configuration instead of hanging
    // the agent.
    private static readonly TemplateOptions Options = new() { MissingKey = MissingKey.Error, StepsMax = 1_000_000 };

    /// <summary>Optional. Aborts an execution with an <see cref="OperationCanceledException"/>.</summary>
    public CancellationToken Cancellation { get; init; }

    /// <summary>Executes a text as a template.</summary>
    /// <param name="text">The value of an address key.</param>
    /// <param name="expanded">The output; the text itself after an error.</param>
    /// <param name="error">What is wrong with the template; empty if nothing is.</param>
    public bool TryExpand(string text, out string expanded, out string error)
    {
        (expanded, error) = (text, "");
        if (!text.Contains(Options.LeftDelimiter, StringComparison.Ordinal))
        {
            // Most values are plain addresses, for which the system is not asked for its interfaces.
            return true;
        }

        try
        {
            var all = network.Addresses();
            var functions = AddressFilters.AddTo(AddressSources.AddTo(new FunctionSet(), all));
            expanded = Template.Parse(text, functions, Options).Execute(AddressValues.From(all), Cancellation);
            return true;
        }
        catch (TemplateException wrong)
        {
            error = $"unable to parse address template {text}: {wrong.Message}";
            return false;
        }
    }
}
