using Praetor.Certificates.Connections;
using Praetor.Commands;
using Praetor.Platform.Processes;

SignalDispositions.SurviveHarmlessSignals();
HomeDirectory.Ensure();
ChildProgram.EndWithParent();

// Libraries such as the AWS SDK create HTTP clients of their own.
HttpClient.DefaultProxy = EnvironmentProxy.Current;
return await CommandLine.RunAsync(args);
