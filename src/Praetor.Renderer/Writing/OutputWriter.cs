using Microsoft.Extensions.Logging;
using Praetor.Foundation.Text;
using Praetor.Renderer.Commands;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Running;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Writing;

/// <summary>The result of writing one batch of outputs.</summary>
/// <param name="HasChanges">Whether a file has changed, or would have with <c>-dry</c>.</param>
/// <param name="Failed">
/// The outputs whose files stay as they were, because a write or a validation has failed and that is not fatal.
/// </param>
internal sealed record WriteOutcome(bool HasChanges, IReadOnlyList<TemplateOutput> Failed);

/// <summary>
/// Writes outputs in three steps: 1. replaces the changed files; 2. validates them, and restores the old files on
/// failure; 3. runs the commands of the accepted files. It is never cancelled, because a later pass would find the
/// files unchanged and run no command.
/// </summary>
internal sealed class OutputWriter(RendererFlags flags, CommandStarter starter, Stream standardOutput, ILogger log)
{
    // The templates whose last replacement has failed. If only the sync of the directory failed, the file is new, but
    // its command has not run.
    private readonly HashSet<TemplateSettings> _unfinished = [];

    /// <exception cref="RendererException">
    /// A command has failed, or a template whose errors are fatal. All other work is done first.
    /// </exception>
    public async Task<WriteOutcome> WriteAsync(IReadOnlyList<TemplateOutput> outputs)
    {
        var faults = new List<(TemplateSettings Template, string Text)>();
        var changed = WriteAll(outputs, faults);
        foreach (var alike in changed.GroupBy(static it => it.Output.Template.Validation?.FormatWithEnvironment()))
        {
            await (flags.IsDry ? Task.CompletedTask : ValidateAsync([.. alike], faults));
        }

        var failed = faults.ConvertAll(static fault => fault.Template);
        var accepted = changed.ConvertAll(static it => it.Output.Template).FindAll(it => !failed.Contains(it));
        accepted.ForEach(log.LogRendered);
        faults
            .FindAll(static fault => !fault.Template.IsErrorFatal)
            .ForEach(fault => log.LogTemplateFailed(fault.Text));
        List<string> errors =
        [
            .. faults.Where(static fault => fault.Template.IsErrorFatal).Select(static fault => fault.Text),
            .. flags.IsDry ? [] : await RunCommandsAsync(accepted),
        ];
        return errors.Count == 0
            ? new WriteOutcome(accepted.Count > 0, [.. outputs.Where(it => failed.Contains(it.Template))])
            : throw new RendererException(errors is [var only] ? only : MultiError.Format(errors));
    }

    private static void Attempt(TemplateSettings template, List<(TemplateSettings, string)> faults, Action action)
    {
        try
        {
            action();
        }
        catch (RendererException failure)
        {
            faults.Add((template, failure.Message));
        }
    }

    private List<Change> WriteAll(IEnumerable<TemplateOutput> outputs, List<(TemplateSettings, string)> faults)
    {
        var changed = new List<Change>();
        foreach (var output in outputs)
        {
            Attempt(
                output.Template,
                faults,
                () => changed.AddRange(WriteWithExtraFiles(output, faults) is { } change ? [change] : [])
            );
        }

        return changed;
    }

    /// <summary>
    /// Writes the files of <c>writeToFile</c> and then the destination, and restores those files if a write fails.
    /// Returns null if the destination has its text already.
    /// </summary>
    private Change? WriteWithExtraFiles(TemplateOutput output, List<(TemplateSettings, string)> faults)
    {
        var (template, undo) = (output.Template, new Stack<Action>());
        try
        {
            foreach (var extra in flags.IsDry ? [] : output.Files)
            {
                ChangeExtraFile(template, $"writeToFile {GoQuote.Quote(extra.Name)}", () => extra.Write(undo));
            }

            return Write(template, output.Text) is { } file ? new Change(output, file, undo) : null;
        }
        catch (RendererException)
        {
            RestoreExtraFiles(template, undo, faults);
            throw;
        }
    }

    private static void RestoreExtraFiles(
        TemplateSettings template,
        Stack<Action> undo,
        List<(TemplateSettings, string)> faults
    )
    {
        while (undo.TryPop(out var restore))
        {
            Attempt(template, faults, () => ChangeExtraFile(template, "restoring a file of writeToFile", restore));
        }
    }

    private static void ChangeExtraFile(TemplateSettings template, string operation, Action change)
    {
        try
        {
            change();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RendererException($"error rendering {template}: {operation}: {failure.Message}");
        }
    }

    /// <summary>Null if the file has this text already.</summary>
    private DestinationFile? Write(TemplateSettings template, string text)
    {
        var (file, content, path) = (new DestinationFile(template), GoString.ToBytes(text), template.Destination);
        if (!_unfinished.Contains(template) && file.Holds(content))
        {
            return null;
        }

        if (flags.IsDry)
        {
            standardOutput.Write(
                GoString.ToBytes(
                    flags.ShowsDiff
                        ? $"--- {path}\n+++ {path}\n{LineDiff.Compute(GoString.FromBytes(file.Read()), text)}"
                        : $"> {path}\n{text}"
                )
            );
        }
        else
        {
            _unfinished.Add(template);
            file.Replace(content);
            _unfinished.Remove(template);
        }

        return file;
    }

    /// <summary>Runs the validation that these files share, and keeps them or puts the old ones back.</summary>
    private async Task ValidateAsync(List<Change> changed, List<(TemplateSettings, string)> faults)
    {
        var validation = changed.FirstOrDefault()?.Output.Template.Validation;
        var fault = validation is null ? null : await starter.RunAsync(validation);
        changed.ForEach(it => Attempt(it.Output.Template, faults, fault is null ? it.File.Keep : it.File.PutBack));
        // Restore in reverse order, because several templates may have written the same file.
        foreach (var change in fault is null ? [] : Enumerable.Reverse(changed))
        {
            RestoreExtraFiles(change.Output.Template, change.Undo, faults);
        }

        if (fault is not null && changed is [{ Output.Template: var template }])
        {
            faults.Add(
                (
                    template,
                    $"error rendering {template}: {validation} did not accept the new file, and the old one is put back: {fault}"
                )
            );
        }
        else if (fault is not null)
        {
            // The validation does not say which file is invalid. Validate each file alone, so that one cannot block the
            // others.
            foreach (var change in changed)
            {
                await ValidateAsync(WriteAll([change.Output], faults), faults);
            }
        }
    }

    private async Task<List<string>> RunCommandsAsync(List<TemplateSettings> changed)
    {
        var errors = new List<string>();
        foreach (var template in changed.DistinctBy(static it => it.Command?.FormatWithEnvironment()))
        {
            if (template.Command is { } command)
            {
                log.LogCommandStarts(command, template);
                if (await starter.RunAsync(command) is { } fault)
                {
                    errors.Add($"failed to execute command {command} from {template}: {fault}");
                }
            }
        }

        return errors;
    }

    /// <param name="Undo">Restores the files of <c>writeToFile</c>.</param>
    private sealed record Change(TemplateOutput Output, DestinationFile File, Stack<Action> Undo);
}
