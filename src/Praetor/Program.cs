using Praetor.Commands;
using Praetor.Platform.Processes;

SignalDispositions.SurviveHarmlessSignals();
HomeDirectory.Ensure();
ChildProgram.EndWithParent();
return await CommandLine.RunAsync(args);
