/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of the hosts are real, so a run that branches has to keep them. */
#ifndef VX_TESTS_LIFESIM_FILES_H
#define VX_TESTS_LIFESIM_FILES_H

/* Keeps the files of the run as they are now, unless this process has done so at this moment. */
void files_keep(void);
/* Undoes what a branch has done to them. */
void files_put_back(void);

#endif
